"""Submits batches to an ingestor FROM CLIENT, and keeps their order across pauses."""

import dataclasses
import itertools
import threading
from collections.abc import Iterable
from typing import Self

from . import _tables, wire
from ._errors import BatchError, Error, reported
from ._handle import Handle
from ._log import Log
from ._nodes import Deadline, Nodes
from .wire import BatchOutcome


@dataclasses.dataclass(eq=False)
class _Part:
    """One batch. Its rows are counted within all that the caller has given."""

    pending: "Pending"
    rows: range
    stream: bytes
    offset: int
    """That of its first row in a log."""
    request: int = 0
    """0 while the server does not have the batch."""
    doubts: int = 0
    """The tries after which rows may have entered the graph."""


def _unknown(cause: BaseException) -> Error:
    return Error("batch_unknown", "OutcomeUnknown", "rows of the batch may have entered the graph", cause)


class Pending:
    """The rows of one `submit` on their way."""

    def __init__(self, producer: "Producer", rows: int) -> None:
        self._producer, self._rows = producer, rows
        self._open: list[range] = []
        self._undone: dict[BatchOutcome, list[int]] = {}
        self._causes: dict[BatchOutcome, Error] = {}

    def done(self) -> bool:
        """Tells whether `wait` would end at once."""
        with self._producer._changed:
            return not self._open

    def wait(self, timeout: float | None = None) -> None:
        """Returns once the graph has acknowledged every row, and raises BatchError for any other outcome.

        After the timeout the outcome is UNKNOWN; the rows go on, and one may wait again.
        """
        with self._producer._changed:
            self._producer._changed.wait_for(self.done, timeout)
            self._producer._untold.pop(self, None)
            causes = dict(self._causes)
            if self._open:
                causes.setdefault(BatchOutcome.UNKNOWN, _unknown(TimeoutError("the outcome has not come in time")))
            if not causes:
                return
            failed, not_admitted = sorted(self._undone.get(BatchOutcome.FAILED, ())), sorted(self._undone.get(BatchOutcome.NOT_ADMITTED, ()))
            unknown = sorted(itertools.chain(self._undone.get(BatchOutcome.UNKNOWN, ()), *self._open))
        outcome = BatchOutcome.UNKNOWN if unknown else BatchOutcome.NOT_ADMITTED if len(not_admitted) == self._rows else BatchOutcome.FAILED
        raise BatchError(outcome, causes.get(outcome) or causes[BatchOutcome.NOT_ADMITTED], failed=failed, not_admitted=not_admitted, unknown=unknown)

    def _note(self, outcome: BatchOutcome, cause: Error, rows: Iterable[int]) -> None:
        self._undone.setdefault(outcome, []).extend(rows)
        self._causes.setdefault(outcome, cause)
        self._producer._untold[self] = None


class Producer(Handle):
    """Threads may share it. Batches enter the graph in their order, and what a pause, a move or STOP has refused is sent again.

    With a log, so is a batch that has failed or is unknown, until it is completed or the producer ends.
    """

    def __init__(self, nodes: Nodes, opening: wire.OpenProducer | wire.OpenConsumer, log: Log | None) -> None:
        super().__init__(nodes, opening)
        self._log = log
        self._queue: list[_Part] = []
        """The batches without an outcome, in their order."""
        self._bytes = 0
        self._admitting = False
        self._resumes = False
        self._untold: dict[Pending, None] = {}
        """Those with rows that are not done, of which no caller has heard."""

    @property
    def offset(self) -> int:
        """That of the first row of its log that is not completed. A later producer of the log may begin there, or anywhere before. It is 0 without a log."""
        with self._changed:
            if self._log is None:
                return 0
            lowest = self._queue[0].offset if self._queue else self._log.next
            return lowest if self._log.hole is None else min(lowest, self._log.hole)

    def send(self, data: _tables.Data, *, timeout: float | None = None) -> None:
        """Is `submit` and `Pending.wait`."""
        deadline = Deadline(timeout)
        self.submit(data, timeout=timeout).wait(deadline.left())

    def submit(self, data: _tables.Data, *, timeout: float | None = None) -> Pending:
        """Casts rows to the schema, cuts them into batches, and sends each as soon as there is credit.

        If any row does not fit, none is sent. It raises BatchError unless every batch is on its way.
        """
        deadline = Deadline(timeout)
        given = _tables.gather(data)
        try:
            parts = list(_tables.cut(_tables.conform(given, self._schema), self._terms.largest_rows, self._terms.largest_bytes))
        except Error as error:
            with self._changed:
                if self._log is not None:
                    self._log.broken = self._log.broken or error
            raise BatchError(BatchOutcome.NOT_ADMITTED, error, not_admitted=range(len(given))) from error
        pending = Pending(self, len(given))
        with self._changed:
            for rows, stream in parts:
                if cause := self._await_credit(len(stream), deadline):
                    pending._note(BatchOutcome.NOT_ADMITTED, cause, range(rows.start, len(given)))
                    pending.wait(0)
                pending._open.append(rows)
                self._queue.append(_Part(pending, rows, stream, self._log.extend(len(rows)) if self._log else 0))
                self._bytes += len(stream)
                self._transmit()
        return pending

    def close(self, *, timeout: float | None = None) -> None:
        """Waits for all outcomes and ends the producer. It raises the first BatchError that no `wait` has raised."""
        deadline = Deadline(timeout)
        try:
            with self._changed:
                self._await(lambda: not self._queue, deadline)
                if self._log is not None and self._over is not None and not self._queue:
                    # It tells that the last batches are completed too, so that state need not keep their offsets.
                    self._over.send(wire.Submit(handle=self._terms.handle, arrow=self._terms.arrow, offset=self.offset, lowest=self.offset))
            self._close(deadline)
        finally:
            self._stop()
        with self._changed:
            untold, self._untold = self._untold, {}
        for pending in untold:
            pending.wait()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, raised: type[BaseException] | None, *_: object) -> None:
        """Is `close`. An exception ends the producer at once, since what it would wait for may never come."""
        if raised is None:
            self.close()
        else:
            self._stop()

    def _await_credit(self, size: int, deadline: Deadline) -> Error | None:
        """Returns why the producer does not take a batch."""
        if not self._await(lambda: len(self._queue) < self._terms.batches and self._bytes + size <= self._terms.bytes, deadline):
            return Error("admission_suspended", "Unavailable", "no credit", TimeoutError("earlier batches have no outcome yet"))
        return self._error or (self._log.broken if self._log else None)

    def _first_unsent(self) -> int:
        """The batches from this one on are to be sent, once the server has answered those that it has."""
        return next((at for at, part in enumerate(self._queue) if not part.request), len(self._queue))

    def _transmit(self) -> None:
        """Sends what the server does not have, once all refusals have come."""
        unsent = self._queue[self._first_unsent() :]
        if self._over is None or not self._admitting or (self._log and self._log.backoff) or any(part.request for part in unsent):
            return
        for part in unsent:
            try:
                submit = wire.Submit(handle=self._terms.handle, arrow=part.stream, resumes=self._resumes, offset=part.offset, lowest=self.offset)
                part.request = self._over.send(submit)
                self._resumes = False
            except Error as error:  # the node of a later opening may take less
                self._refuse(part, error)

    def _refuse(self, part: _Part, cause: Error) -> None:
        """Ends a batch whose last try has not entered the graph. An earlier one may have."""
        if self._log is not None:
            self._log.give_up(part.offset, cause)
        if part.doubts:
            self._conclude(part, BatchOutcome.UNKNOWN, _unknown(cause))
        else:
            self._conclude(part, BatchOutcome.NOT_ADMITTED, cause)

    def _conclude(self, part: _Part, outcome: BatchOutcome, cause: Error | None = None, rows: Iterable[int] | None = None) -> None:
        self._queue.remove(part)
        self._bytes -= len(part.stream)
        part.pending._open.remove(part.rows)
        if cause is not None:
            part.pending._note(outcome, cause, part.rows if rows is None else rows)
        self._changed.notify_all()

    def _event(self, event: wire.Event) -> None:
        report = event.report
        if isinstance(report, wire.Opened | wire.Admission):
            self._admitting = report.admitting
        elif isinstance(report, wire.Outcome) and (part := next((part for part in self._queue if part.request == event.request != 0), None)):
            self._take(part, report)
        self._transmit()

    def _take(self, part: _Part, report: wire.Outcome) -> None:
        """Ends a batch by its outcome, or keeps it for another try."""
        if report.outcome == BatchOutcome.COMPLETED:
            self._conclude(part, report.outcome)
            return
        cause = reported(report.failure)
        if report.outcome == BatchOutcome.NOT_ADMITTED and cause.has("handle_ended", "admission_suspended"):
            part.request, self._resumes = 0, True
            self._admitting &= not cause.has("handle_ended")
        elif report.outcome == BatchOutcome.NOT_ADMITTED:
            self._refuse(part, cause)
        elif self._log is not None:
            self._repeat(self._log, part, cause)
        elif report.outcome == BatchOutcome.FAILED:
            bitmap = report.failed.ljust(len(part.rows) // 8 + 1, b"\0")
            self._conclude(part, report.outcome, cause, (row for i, row in enumerate(part.rows) if bitmap[i // 8] >> i % 8 & 1))
        else:
            self._conclude(part, report.outcome, cause)

    def _repeat(self, log: Log, part: _Part, cause: Error) -> None:
        """Keeps a failed batch for another try, after the backoff of the ingestor."""
        nanos = min(self._terms.backoff_nanos << min(part.doubts, 63), self._terms.max_backoff_nanos)
        part.request, part.doubts, self._resumes = 0, part.doubts + 1, True
        if log.backoff is None:
            log.backoff = threading.Timer(nanos / 1e9, self._resume, (log, cause))
            log.backoff.daemon = True
            log.backoff.start()

    def _resume(self, log: Log, cause: Error) -> None:
        try:
            if log.on_repeat is not None:
                log.on_repeat(cause)
        finally:
            with self._changed:
                log.backoff = None
                self._transmit()

    def _detached(self, lost: Error | None) -> None:
        if lost is not None and self._log is None:
            for part in self._queue[: self._first_unsent()]:
                self._conclude(part, BatchOutcome.UNKNOWN, _unknown(lost))
        for part in self._queue:
            # In a log, one behind a failed batch may have entered before that failed.
            if lost is not None and self._log is not None and part.request:
                part.doubts += 1
            part.request = 0

    def _finished(self, error: Error) -> None:
        if self._log is not None and self._log.backoff is not None:
            self._log.backoff.cancel()
        for part in self._queue[:]:
            self._refuse(part, error)
