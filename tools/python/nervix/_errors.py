"""What the library raises."""

from collections.abc import Sequence
from typing import Any

from . import wire


class Error(Exception):
    """A failure of the server or of the library. Decide on `code` and `class_`, never on the text."""

    def __init__(self, code: str, class_: str, message: str, cause: BaseException | None = None) -> None:
        super().__init__(message if cause is None else f"{message}: {cause}")
        self.code = code
        self.class_ = class_
        self.hint = ""
        self.fields: dict[str, str] = {}
        self.result: wire.Result | None = None
        """The whole answer, if a request has failed at the server."""
        if cause is not None:
            self.__cause__ = cause

    def has(self, *codes: str) -> bool:
        """Tells whether this failure or one of its causes has one of the codes."""
        return self.code in codes or (isinstance(self.__cause__, Error) and self.__cause__.has(*codes))

    def __reduce__(self) -> tuple[Any, ...]:
        # Pools of processes pickle what their workers raise, and the default would call __init__ with the text alone.
        return type(self).__new__, (type(self), *self.args), self.__dict__


class OutcomeUnknown(Error):
    """A command may have run, or may still run. Repeating it under `reference` gives its result."""

    def __init__(self, reference: str, cause: BaseException) -> None:
        code = "still_applying" if isinstance(cause, TimeoutError) else "transport_lost"
        super().__init__(code, "OutcomeUnknown", f"the outcome of the command {reference} is not known", cause)
        self.reference = reference


class BatchError(Error):
    """Not every row was completed. The lists count the given rows from 0; a row that is in none of them is done.

    `outcome` is UNKNOWN if any row is, NOT_ADMITTED if no row has entered the graph, and else FAILED.
    """

    def __init__(
        self, outcome: wire.BatchOutcome, cause: Error, *, failed: Sequence[int] = (), not_admitted: Sequence[int] = (), unknown: Sequence[int] = ()
    ) -> None:
        super().__init__(cause.code, cause.class_, "batch " + outcome.name.lower().replace("_", " "), cause)
        self.hint, self.fields = cause.hint, cause.fields
        self.outcome = outcome
        self.failed = list(failed)
        self.not_admitted = list(not_admitted)
        self.unknown = list(unknown)


def reported(failure: wire.Failure | None, otherwise: str = "the server has named no cause") -> Error:
    if failure is None:
        return Error("", "", otherwise)
    error = Error(failure.code, failure.class_, failure.message, reported(failure.causes[0]) if failure.causes else None)
    error.hint, error.fields = failure.hint, {field.name: field.value for field in failure.fields}
    return error


def refusal(result: wire.Result) -> Error:
    error = reported(result.failures[0] if result.failures else None, f"the request ended as {result.disposition.name}")
    error.result = result
    return error


def unexpected(report: object) -> Error:
    return Error("unexpected_frame", "Protocol", f"the server has sent {type(report).__name__} out of turn")


def closed() -> Error:
    return Error("session_closed", "Unavailable", "the session is closed")


def unserved(error: Error) -> bool:
    """Tells whether a node has refused because of its own condition."""
    return error.class_ in ("Unavailable", "Cancelled") or error.code in ("consensus_faulted", "consensus_overloaded")


def passing(error: Error) -> bool:
    """Tells whether another try may get past an error."""
    return unserved(error) or error.class_ in ("OutcomeUnknown", "Redirect")
