"""Runs a job that has been defined: with ``jangada run``, in a session, or in the calling process."""
