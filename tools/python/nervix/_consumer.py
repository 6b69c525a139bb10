"""Takes batches of an emitter TO CLIENT, and settles them."""

import time
from typing import Any, Self

import pyarrow as pa

from . import _tables, wire
from ._connection import Connection
from ._errors import Error
from ._handle import Handle, HandleEnded
from ._nodes import Deadline, Nodes

_LONGEST_REASON = 1024
# A batch that has lain unread for longer than ACK TIMEOUT / _WAITED_PARTS gets the verdict Working before it is handed out.
_WAITED_PARTS = 8


class StaleAttempt(Error):
    """A verdict came after the ACK TIMEOUT, or its session is lost. The consumer itself goes on."""

    def __init__(self, cause: Error | None = None) -> None:
        super().__init__("stale_attempt", "State", "the batch no longer belongs to this attempt, and may come again", cause)


class Batch:
    """One attempt to deliver rows of one relay and branch. Each verdict may raise StaleAttempt."""

    def __init__(self, over: Connection, output: wire.Output) -> None:
        self._over, self._handle, self._attempt = over, output.handle, output.attempt
        self.record: pa.RecordBatch = _tables.read(output.arrow)
        self.id = output.batch
        """The same whenever the emitter offers this batch again."""
        self.tries = output.tries
        """Counts those offers from 1."""
        self.relay = output.relay
        self.branch = output.branch
        """The digest of the key; empty for an unbranched relay."""
        self.unix_nanos = output.unix_nanos
        """The domain time at which the batch was made."""

    def __len__(self) -> int:
        return len(self.record)

    def __arrow_c_stream__(self, requested_schema: object = None) -> object:
        return self.record.__arrow_c_stream__(requested_schema)

    def rows(self) -> list[dict[str, Any]]:
        """Returns the rows as Python values. A datetime ends at microseconds; `record` has the nanoseconds."""
        return _tables.rows(self.record)

    def ack(self, *, timeout: float | None = None) -> None:
        """Tells that the rows are done."""
        self._settle(wire.Verdict.ACK, timeout)

    def retry(self, *, timeout: float | None = None) -> None:
        """Has the batch offered again after the backoff of the emitter."""
        self._settle(wire.Verdict.RETRY, timeout)

    def working(self, *, timeout: float | None = None) -> None:
        """Starts the ACK TIMEOUT again."""
        self._settle(wire.Verdict.WORKING, timeout)

    def reject(self, reason: str, *, timeout: float | None = None) -> None:
        """Gives the rows to ON MESSAGE ERROR of the emitter. The first KiB of the reason appears in error records and logs."""
        self._settle(wire.Verdict.REJECT, timeout, reason.encode(errors="replace")[:_LONGEST_REASON].decode(errors="ignore"))

    def _settle(self, verdict: wire.Verdict, timeout: float | None, reason: str = "") -> None:
        try:
            report = self._over.ask(wire.Settle(handle=self._handle, attempt=self._attempt, verdict=verdict, reason=reason), timeout)
        except Error as error:
            raise StaleAttempt(error) from error
        if not isinstance(report, wire.Settled) or report.settlement != wire.Settlement.CONFIRMED:
            raise StaleAttempt


class Consumer(Handle):
    """Iterating gives batches until the consumer is closed. Threads may share it.

    Receiving is not acknowledging: a batch that is not settled within the ACK TIMEOUT comes again, here or at another consumer.
    """

    def __init__(self, nodes: Nodes, opening: wire.OpenProducer | wire.OpenConsumer) -> None:
        super().__init__(nodes, opening)
        self._arrived: list[tuple[wire.Output, int]] = []
        """The attempts of the present opening that nobody has read, with the times of their arrival."""

    def receive(self, timeout: float | None = None) -> Batch:
        """Waits for a batch. It raises TimeoutError, or why the consumer has ended for good.

        The ACK TIMEOUT starts again for a batch that has lain unread, or no work of a slow consumer would count.
        """
        deadline = Deadline(timeout)
        while True:
            batch, aged = self._oldest(deadline)
            try:
                if aged:
                    batch.working(timeout=deadline.left())
            except StaleAttempt:
                continue
            except TimeoutError:
                pass  # the verdict is on its way
            return batch

    def _oldest(self, deadline: Deadline) -> tuple[Batch, bool]:
        with self._changed:
            self._await(lambda: self._arrived, deadline)
            if self._error is not None:
                raise self._error.with_traceback(None)
            if self._over is None or not self._arrived:
                raise TimeoutError("no batch has come in time")
            over, (output, at) = self._over, self._arrived.pop(0)
            aged = time.monotonic_ns() - at > self._terms.ack_timeout_nanos // _WAITED_PARTS
        return Batch(over, output), aged

    def close(self, *, timeout: float | None = None) -> None:
        """Ends the consumer. What it has not settled goes to others."""
        self._close(Deadline(timeout))

    def __iter__(self) -> Self:
        return self

    def __next__(self) -> Batch:
        try:
            return self.receive()
        except HandleEnded as ended:
            if ended.reason == wire.HandleEnd.CLOSED:
                raise StopIteration from None
            raise

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _event(self, event: wire.Event) -> None:
        output = event.report
        if not isinstance(output, wire.Output):
            return
        # An earlier attempt of the same batch is revoked. So is the oldest one when more have come than the credit allows.
        self._arrived = [*(other for other in self._arrived if other[0].batch != output.batch), (output, time.monotonic_ns())]
        size = sum(len(waiting.arrow) for waiting, _ in self._arrived)
        while len(self._arrived) > 1 and (len(self._arrived) > self._terms.batches or size > self._terms.bytes):
            size -= len(self._arrived.pop(0)[0].arrow)

    def _detached(self, lost: Error | None) -> None:
        self._arrived = []

    def _finished(self, error: Error) -> None:
        pass
