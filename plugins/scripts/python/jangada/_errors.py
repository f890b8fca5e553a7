"""The exceptions of the package."""


class DefinitionError(Exception):
    """Reports a mistake in the definition of a job or in its arguments."""


class JobFailed(Exception):
    """Reports that a job has failed or was refused. The command has already printed the reason.

    Attributes:
        exit_code: The exit code of ``jangada run``.
    """

    def __init__(self, message: str, exit_code: int) -> None:
        super().__init__(message)
        self.exit_code = exit_code
