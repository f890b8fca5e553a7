"""Finds, hashes and pickles the user's code, and restores it in a task."""
