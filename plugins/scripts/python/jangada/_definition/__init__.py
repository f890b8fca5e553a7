"""The API with which a script describes a job, and the plan that results. Nothing here runs the job."""
