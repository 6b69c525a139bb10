"""A session for commands that survives its connections."""

import contextlib
import functools
import os
import threading
import time
import uuid
from collections.abc import Callable, Iterator, Sequence
from typing import Self, TypeVar

from . import _apply, wire
from ._connection import TLS, Login
from ._consumer import Consumer
from ._errors import Error, OutcomeUnknown, closed, passing, refusal, unexpected, unserved
from ._handle import Handle
from ._log import Log
from ._nodes import Deadline, Nodes, Tries
from ._producer import Producer

_H = TypeVar("_H", bound=Handle)
_MOST_BATCHES = 1024
# A node that knows of no leader for longer than an election takes may be cut off from the others.
_LEADERLESS_SECONDS = 3.0
_TRANSACTION_LOST = ("unknown_transaction", "transaction_not_owner", "transaction_terminal", "transaction_taken_over")


def connect(
    address: str = "127.0.0.1:47391",
    *,
    user: str = "admin",
    password: str = "",
    domain: str = "",
    tls: TLS | None = None,
    name: str = "nervix for Python",
    connect_timeout: float = 10.0,
    patience: float = 15.0,
) -> "Client":
    """Logs in at the first of the addresses, separated by commas, that answers. A token is given as the password.

    `name` introduces the program to operators. Later requests are tried again for `patience` seconds.
    """
    addresses = address.replace(",", " ").split()
    if not addresses:
        raise ValueError("the address is empty")
    authenticate = wire.Authenticate(fingerprint=wire.FINGERPRINT, user=user, password=password, client=name)
    return Client(Nodes(addresses, Login(authenticate, tls, connect_timeout), patience), domain)


def new_reference() -> str:
    """Returns a UUIDv7, which names one command."""
    raw = bytearray((time.time_ns() // 1_000_000).to_bytes(6) + os.urandom(10))
    raw[6], raw[8] = 0x70 | raw[6] & 0x0F, 0x80 | raw[8] & 0x3F
    return str(uuid.UUID(bytes=bytes(raw)))


def _live(transaction: wire.TransactionStatus) -> bool:
    return transaction.state in (wire.TransactionState.OPEN, wire.TransactionState.COMMITTING)


def _detached(result: wire.Result) -> bool:
    """Tells whether the node merely lacks the binding of the transaction. A takeover is for the caller to hear."""
    return result.disposition == wire.Disposition.TRANSACTION_DETACHED and not refusal(result).has("transaction_taken_over")


class Client:
    """What `connect` returns. Threads may share it; its commands run one at a time."""

    def __init__(self, nodes: Nodes, domain: str) -> None:
        self._nodes, self._domain = nodes, domain
        self._closed = threading.Event()
        self._lock = threading.Lock()
        self._handles: list[Handle] = []
        # The rest belongs to the command whose turn it is.
        self._turn = threading.Lock()
        self._connection = nodes.connect("", None, Deadline(None))
        self._preferred = self._connection.address
        self._leaderless: Deadline | None = None
        # Only an answer that a caller gets clears the transaction, so that no statement runs outside of it unnoticed.
        self._transaction: wire.TransactionStatus | None = None
        self._attached = True

    @property
    def domain(self) -> str:
        """The selected domain, or empty."""
        return self._domain

    @property
    def transaction(self) -> wire.TransactionStatus | None:
        """The transaction that is open or committing."""
        transaction = self._transaction
        return transaction if transaction and _live(transaction) else None

    @property
    def welcome(self) -> wire.Welcome:
        """What the server said of itself when the present connection was opened."""
        return self._connection.welcome

    def execute(
        self, text: str, *, timeout: float | None = None, reference: str | None = None, expected_preview: wire.PreviewIdentity | None = None
    ) -> wire.Result:
        """Runs NSPL text once, whatever redirects and lost connections it meets, and raises Error unless it is completed.

        After OutcomeUnknown, the same text under its `reference` gives the result, if the same domain is selected.
        """
        deadline = Deadline(timeout)
        with self._taking_turn(deadline):
            action = wire.Execute(reference=reference or new_reference(), text=text, domain=self._domain, expected_preview=expected_preview)
            result = self._persist(action, deadline, uncertain=bool(reference))
        if not isinstance(result, wire.Result):
            raise unexpected(result)
        return result

    def apply(self, text: str, *, domain: str = "", dry_run: bool = False, keep_state: bool = False, timeout: float | None = None) -> _apply.Difference:
        """Brings a domain to what the text of a graph's file describes, in one transaction, as `nervix-cli apply --yes` does.

        The text must name no other domain than `domain`, or else the selected one. `keep_state` refuses a change that discards state.
        """
        deadline = Deadline(timeout)

        def ask(action: wire.Execute | wire.Plan, until: Deadline = deadline) -> wire.Result:
            result = self._persist(action, until)
            if not isinstance(result, wire.Result):
                raise unexpected(result)
            return result

        def run(statement: str, within: str, preview: wire.PreviewIdentity | None) -> wire.Result:
            return ask(wire.Execute(reference=new_reference(), text=statement, domain=within, expected_preview=preview))

        with self._taking_turn(deadline):
            if self.transaction:
                raise Error("not_applicable", "Validation", "the text cannot be applied while a transaction is open")
            selected, planning = self._domain, wire.Plan(text=text, domain=domain or self._domain)
            try:
                return _apply.apply(lambda: ask(planning), run, dry_run, keep_state)
            finally:
                if left := self.transaction:
                    with contextlib.suppress(Error, TimeoutError):
                        ask(wire.Execute(reference=new_reference(), text="REVERT;", domain=left.domain), Deadline(self._nodes.patience))
                self._domain = selected

    def use(self, domain: str, *, timeout: float | None = None) -> None:
        """Selects a domain: the statement USE."""
        deadline = Deadline(timeout)
        with self._taking_turn(deadline):
            result = self._persist(wire.SelectDomain(domain=domain), deadline)
            if not isinstance(result, wire.Result) or result.selection is None:
                raise unexpected(result)
            self._domain = result.selection.domain

    def domains(self, *, timeout: float | None = None) -> list[wire.Domain]:
        """The statement LIST DOMAINS."""
        deadline = Deadline(timeout)
        with self._taking_turn(deadline):
            report = self._persist(wire.ListDomains(), deadline)
        if not isinstance(report, wire.Domains):
            raise unexpected(report)
        return report.domains

    def producer(
        self,
        ingestor: str,
        *,
        domain: str = "",
        fields: Sequence[wire.HandleField] = (),
        batches: int = 8,
        bytes: int = 8 << 20,
        log: str = "",
        offset: int = 0,
        on_repeat: Callable[[Error], object] | None = None,
        timeout: float | None = None,
    ) -> Producer:
        """Opens a producer of an ingestor FROM CLIENT. `batches` and `bytes` bound what is under way; `fields`, if any, must be those of the schema.

        `log` makes it number its rows from `offset` on, so that state counts a repeated one once. An offset of a log must always mean the same
        row. The producer ends any earlier one of that log. `on_repeat` is told, in a thread of the producer, why a failed batch is sent again.
        """
        opening = wire.OpenProducer(domain=domain, ingestor=ingestor, fields=list(fields), batches=batches, bytes=bytes, log=log)
        return self._open(functools.partial(Producer, log=Log(offset, on_repeat) if log else None), opening, timeout)

    def consumer(
        self,
        emitter: str,
        *,
        domain: str = "",
        fields: Sequence[wire.HandleField] = (),
        batches: int = 8,
        bytes: int = 8 << 20,
        timeout: float | None = None,
    ) -> Consumer:
        """Opens a consumer of an emitter TO CLIENT, with the options of `producer` but those of a log."""
        opening = wire.OpenConsumer(domain=domain, emitter=emitter, fields=list(fields), batches=batches, bytes=bytes)
        return self._open(Consumer, opening, timeout)

    def close(self) -> None:
        """Ends the session, and its producers and consumers without waiting for them. An open transaction is reverted."""
        with self._lock:
            self._closed.set()
            handles, self._handles = self._handles, []
        for handle in handles:
            handle._stop()
        self._connection.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _open(
        self, kind: Callable[[Nodes, wire.OpenProducer | wire.OpenConsumer], _H], opening: wire.OpenProducer | wire.OpenConsumer, timeout: float | None
    ) -> _H:
        if opening.batches < 1 or opening.bytes < 1:
            raise ValueError("batches and bytes must be positive")
        opening.domain, opening.batches = opening.domain or self._domain, min(opening.batches, _MOST_BATCHES)
        if not opening.domain:
            raise Error("no_selected_domain", "State", "no domain is selected")
        if self._closed.is_set():
            raise closed()
        handle = kind(self._nodes, opening)
        handle._start(self._connection.address, self._closed, Deadline(timeout))
        with self._lock:
            if not self._closed.is_set():
                self._handles = [*(other for other in self._handles if not other._ended.is_set()), handle]
                return handle
        handle._stop()
        raise closed()

    @contextlib.contextmanager
    def _taking_turn(self, deadline: Deadline) -> Iterator[None]:
        left = deadline.left()
        if not self._turn.acquire(timeout=-1 if left is None else left):
            raise TimeoutError("an earlier command still runs, and this one was not sent")
        try:
            yield
        finally:
            self._turn.release()

    def _persist(self, action: wire.Execute | wire.SelectDomain | wire.ListDomains | wire.Plan, deadline: Deadline, uncertain: bool = False) -> wire.Report:
        """Repeats a request until its outcome is certain.

        `uncertain` tells that an earlier try may have been admitted. From then on only an answer about the command
        itself is its outcome, and whatever else ends the tries is OutcomeUnknown.
        """
        tries = Tries(self._nodes.patience, self._closed, deadline)
        self._leaderless = None
        while True:
            sent = False
            error: Error | TimeoutError
            try:
                self._restore(deadline)
                sent = True
                report = self._ask(action, deadline)
            except Error as failed:
                error, again = failed, passing(failed)
                uncertain |= sent and again
            except TimeoutError as late:
                error, again = late, False
                uncertain |= sent
            else:
                if not isinstance(report, wire.Result) or report.disposition == wire.Disposition.COMPLETED:
                    return report
                error, again = refusal(report), True
                if report.disposition == wire.Disposition.OUTCOME_UNKNOWN:
                    uncertain = True
                elif not (report.disposition == wire.Disposition.REDIRECT or _detached(report) or (uncertain and unserved(error))):
                    raise error
            if again and tries.again():
                continue
            if isinstance(error, Error) and error.has(*_TRANSACTION_LOST):
                self._transaction = None
            raise OutcomeUnknown(action.reference, error) if uncertain and isinstance(action, wire.Execute) else error

    def _ask(self, action: wire.Action, deadline: Deadline) -> wire.Report:
        """Tries once, and takes over what the answer says of the session."""
        self._attached = False  # an answer that is missed may end the binding
        report = self._connection.ask(action, deadline.left())
        self._attached = not (isinstance(report, wire.Result) and _detached(report))
        if isinstance(report, wire.Result):
            self._follow(report)
            if isinstance(action, wire.Execute) and report.disposition != wire.Disposition.REDIRECT and not _detached(report):
                self._adopt(report)
        return report

    def _adopt(self, result: wire.Result) -> None:
        self._transaction = result.transaction
        if result.selection is not None:
            self._domain = result.selection.domain

    def _follow(self, result: wire.Result) -> None:
        """Ends the connection if the next try should go elsewhere."""
        if result.disposition != wire.Disposition.REDIRECT:
            self._leaderless = None
        elif result.redirect and result.redirect.endpoint:
            self._preferred = result.redirect.endpoint
            self._connection.shut()
        elif self._leaderless is None:
            self._leaderless = Deadline(_LEADERLESS_SECONDS)
        elif self._leaderless.left() == 0 and self._nodes.avoid(self._connection.address):
            self._preferred = ""
            self._connection.shut()

    def _restore(self, deadline: Deadline) -> None:
        """Replaces a connection that has ended, and attaches the transaction to it."""
        if self._connection.error is not None and not self._closed.is_set():
            preferred, self._preferred = self._preferred, ""
            self._connection = self._nodes.connect(preferred, self._connection, deadline)
            self._preferred, self._attached, self._leaderless = self._connection.address, False, None
        if self._closed.is_set():
            self._connection.close()
            raise closed()
        if not self._attached and self._transaction is not None:
            self._attach(self._transaction.id, deadline)

    def _attach(self, transaction: str, deadline: Deadline) -> None:
        """Binds also a transaction that has ended: the next command then gets its stored result, or hears of the end."""
        text = "ATTACH TRANSACTION '{}';".format(transaction.replace("'", ""))
        result = self._connection.ask(wire.Execute(reference=new_reference(), text=text, domain=self._domain), deadline.left())
        if not isinstance(result, wire.Result):
            raise unexpected(result)
        if result.transaction is not None and result.transaction.id == transaction:
            if not _live(result.transaction):
                result.selection = None  # the caller may have selected another domain since the end
            self._adopt(result)
        elif result.transaction is None or not refusal(result).has("transaction_terminal", "step_failed"):
            self._follow(result)
            raise refusal(result)
        # Otherwise an abandoned request has ended it and begun the next one, and its repeat says so.
