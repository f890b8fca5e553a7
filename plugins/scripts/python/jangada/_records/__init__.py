"""The forms of a record: its key, its pickle, its text and its columns.

This subpackage knows nothing of tasks or jobs.
"""
