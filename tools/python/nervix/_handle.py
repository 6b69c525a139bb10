"""What producers and consumers share: a session of their own, which they open again when they must."""

import abc
import contextlib
import threading
from collections.abc import Callable

import pyarrow as pa

from . import wire
from ._connection import FAREWELL, Connection
from ._errors import Error, passing, refusal, reported, unexpected
from ._nodes import Deadline, Nodes, Tries

_PASSING_ENDS = (wire.HandleEnd.MOVED, wire.HandleEnd.OWNER_LOST, wire.HandleEnd.DOMAIN_STOPPED)


class HandleEnded(Error):
    """A producer or consumer has ended for good."""

    def __init__(self, reason: wire.HandleEnd, cause: Error | None = None) -> None:
        super().__init__("handle_ended", "State", "the producer or consumer has ended: " + reason.name.lower().replace("_", " "), cause)
        self.reason = reason


def _as_end(error: Error) -> Error:
    """Gives a handle that cannot open again the end that it would have heard of."""
    if error.has("contract_changed"):
        return HandleEnded(wire.HandleEnd.CONTRACT_CHANGED, error)
    if error.code == "handle_ended" and error.fields.get("Reason") == "Replaced":
        return HandleEnded(wire.HandleEnd.REPLACED)
    return error


class Handle(abc.ABC):
    """Its session follows no redirect of commands, or each election would make its batches unknown."""

    def __init__(self, nodes: Nodes, opening: wire.OpenProducer | wire.OpenConsumer) -> None:
        self._nodes, self._opening = nodes, opening
        self._keeper = threading.Thread(target=self._keep, name="nervix-handle", daemon=True)
        self._ended = threading.Event()
        # These belong to whoever opens.
        self._connection: Connection | None = None
        self._preferred = ""
        # The condition guards the rest, and what subclasses add.
        self._changed = threading.Condition()
        self._terms: wire.Opened
        self._over: Connection | None = None
        """The connection on which the handle is open."""
        self._error: Error | None = None

    @property
    def terms(self) -> wire.Opened:
        """What the server said at the last opening: the fields, the credit and the largest batch."""
        return self._terms

    @property
    def schema(self) -> pa.Schema:
        """That of the batches."""
        return self._schema

    @abc.abstractmethod
    def _event(self, event: wire.Event) -> None:
        """Takes an Opened, or what follows it."""

    @abc.abstractmethod
    def _detached(self, lost: Error | None) -> None:
        """The opening is over. `lost` is None if the server has said so, and else why the session has ended."""

    @abc.abstractmethod
    def _finished(self, error: Error) -> None:
        """No opening follows."""

    def _start(self, address: str, closed: threading.Event, deadline: Deadline) -> None:
        self._preferred = address
        tries = Tries(self._nodes.patience, closed, deadline)
        try:
            while (error := self._open(deadline)) is not None:
                if not passing(error) or not tries.again():
                    raise error
            self._schema = pa.ipc.open_stream(bytes(self._terms.arrow)).schema
        except BaseException:
            self._stop()
            raise
        self._opening.contract = self._terms.contract
        if isinstance(self._opening, wire.OpenProducer):
            self._opening.epoch = self._terms.epoch
        self._keeper.start()

    def _open(self, deadline: Deadline) -> Error | None:
        """Tries once."""
        try:
            if self._connection is None or self._connection.error is not None:
                preferred, self._preferred = self._preferred, ""
                self._connection = self._nodes.connect(preferred, self._connection, deadline, self)
            report = self._connection.ask(self._opening, deadline.left())
        except Error as error:
            return error
        if not isinstance(report, wire.Result):
            return None if isinstance(report, wire.Opened) else unexpected(report)
        if report.redirect and report.redirect.endpoint:
            self._preferred = report.redirect.endpoint
            self._connection.shut()
        return refusal(report)

    def _keep(self) -> None:
        """Opens the handle again for as long as it lives: its callers bound their own waits."""
        try:
            while True:
                with self._changed:
                    self._changed.wait_for(lambda: self._over is None)
                    if self._error is not None:
                        return
                tries = Tries(None, self._ended)
                while (error := self._open(Deadline(None))) is not None:
                    if not (passing(error) or error.has("domain_not_running")) or not tries.again():
                        self._finish(_as_end(error))
                        return
        finally:
            self._stop()

    def _arrive(self, over: Connection, event: wire.Event) -> None:
        with self._changed:
            report = event.report
            if isinstance(report, wire.Opened) and self._error is None:
                self._terms, self._over = report, over
            if self._over is not over:
                return  # an answer to what was sent before the end
            if isinstance(report, wire.HandleEnded):
                self._detach(None)
                if report.reason not in _PASSING_ENDS:
                    self._finish(HandleEnded(report.reason, reported(report.failure) if report.failure else None))
            else:
                self._event(event)
            self._changed.notify_all()

    def _lose(self, over: Connection, error: Error) -> None:
        with self._changed:
            if self._over is over:
                self._detach(error)
                if not passing(error):
                    self._finish(error)

    def _detach(self, lost: Error | None) -> None:
        if self._over is not None:
            self._over = None
            self._detached(lost)
        self._changed.notify_all()

    def _finish(self, error: Error) -> None:
        with self._changed:
            if self._error is None:
                self._error = error
                self._ended.set()
                self._detach(error)
                self._finished(error)

    def _await(self, condition: Callable[[], object], deadline: Deadline) -> bool:
        """Waits, with the lock held, until a condition holds or the handle has ended for good. It returns False at the deadline."""
        return self._changed.wait_for(lambda: self._error is not None or bool(condition()), deadline.left())

    def _close(self, deadline: Deadline) -> None:
        """Ends the handle at the server, as far as the deadline allows, and then its session."""
        with self._changed:
            over, number = self._over, self._terms.handle
        try:
            if over is not None:
                with contextlib.suppress(Error, TimeoutError):  # the end of the session closes it too
                    over.ask(wire.CloseHandle(handle=number), deadline.within(FAREWELL))
        finally:
            self._stop()

    def _stop(self) -> None:
        self._finish(HandleEnded(wire.HandleEnd.CLOSED))
        if self._connection is not None:
            self._connection.shut()
        if self._keeper.is_alive() and self._keeper is not threading.current_thread():
            self._keeper.join(FAREWELL)  # one that is still connecting ends by itself
