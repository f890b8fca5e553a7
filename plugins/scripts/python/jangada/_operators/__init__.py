"""The operators as they run in a task, and the checks of the user's functions.

Every task imports this subpackage, so it must import quickly. It does not know how a job is defined or started.
"""
