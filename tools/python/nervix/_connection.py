"""One authenticated stream, and the thread that reads it."""

import dataclasses
import itertools
import logging
import os
import queue
import threading
from concurrent.futures import Future
from pathlib import Path
from typing import Any, Protocol

import grpc

from . import _frames, wire
from ._errors import Error, closed, reported, unexpected

# The seconds that an orderly end may take.
FAREWELL = 5.0
_LOGIN_FRAME_BYTES = 16384
_LEVELS = {wire.Severity.INFO: logging.INFO, wire.Severity.WARNING: logging.WARNING, wire.Severity.ERROR: logging.ERROR}

_log = logging.getLogger("nervix")
_log.addHandler(logging.NullHandler())


@dataclasses.dataclass(frozen=True, kw_only=True)
class TLS:
    """The PEM files that protect a connection. Without `ca_file`, gRPC's own authorities are trusted."""

    ca_file: str | os.PathLike[str] | None = None
    cert_file: str | os.PathLike[str] | None = None
    key_file: str | os.PathLike[str] | None = None
    server_name: str | None = None


@dataclasses.dataclass(frozen=True)
class Login:
    authenticate: wire.Authenticate
    tls: TLS | None
    timeout: float


class Listener(Protocol):
    """A handle. The reading thread calls it, so in the order of the server."""

    def _arrive(self, over: "Connection", event: wire.Event) -> None: ...
    def _lose(self, over: "Connection", error: Error) -> None: ...


def _channel(address: str, tls: TLS | None, reach: float) -> Any:
    options: dict[str, int | str] = {
        "grpc.max_receive_message_length": -1,
        "grpc.keepalive_time_ms": 30_000,
        "grpc.keepalive_timeout_ms": 10_000,
        "grpc.http2.ping_timeout_ms": 10_000,
        "grpc.http2.max_pings_without_data": 0,
        # Despite its name, this is the time that a try to connect gets.
        "grpc.min_reconnect_backoff_ms": max(100, int(reach * 1000)),
        # Channels would otherwise share their socket, and the backoff of one that has failed.
        "grpc.use_local_subchannel_pool": 1,
        "grpc.enable_http_proxy": 0,
        "grpc.service_config_disable_resolution": 1,
    }
    if tls is None:
        return grpc.insecure_channel("dns:///" + address, list(options.items()))
    if (tls.cert_file is None) != (tls.key_file is None):
        raise Error("tls_files_unusable", "Configuration", "a certificate and its key must be given together")
    try:
        files = [None if path is None else Path(path).read_bytes() for path in (tls.ca_file, tls.key_file, tls.cert_file)]
    except OSError as error:
        raise Error("tls_files_unusable", "Configuration", "a TLS file cannot be read", error) from error
    if tls.server_name:
        options["grpc.ssl_target_name_override"] = tls.server_name
    return grpc.secure_channel("dns:///" + address, grpc.ssl_channel_credentials(*files), list(options.items()))


class Connection:
    def __init__(self, address: str, login: Login, former: str, reach: float, listener: Listener | None) -> None:
        """Logs in, in place of the session `former`. The server must take the connection within `reach` seconds."""
        self.address = address
        self.error: Error | None = None
        """Why the connection has ended."""
        self._listener = listener
        self._lock = threading.Lock()
        self._numbers = itertools.count(1)
        self._welcomed = False
        greeting: Future[wire.Report] = Future()
        self._calls = {0: greeting}
        # Credit bounds the queue, so nobody waits for a full stream.
        self._outgoing: queue.SimpleQueue[bytes | None] = queue.SimpleQueue()
        self._outgoing.put(_frames.encode(wire.Request(action=login.authenticate), _LOGIN_FRAME_BYTES))
        self._channel = _channel(address, login.tls, reach)
        self._stream = self._channel.stream_stream("/nervix.Session/Open")(iter(self._outgoing.get, None), metadata=[("nervix-replaces", former)])
        self._reader = threading.Thread(target=self._read, name="nervix-session", daemon=True)
        self._reader.start()
        try:
            welcome = greeting.result(login.timeout)
            if not isinstance(welcome, wire.Welcome):
                raise unexpected(welcome)
        except BaseException as error:
            self.shut()
            if isinstance(error, TimeoutError):
                raise Error("connect_failed", "Unavailable", f"{address} has not answered within {login.timeout} s") from None
            raise
        self.welcome = welcome

    def send(self, action: wire.Action) -> int:
        """Queues a request, and returns its id. It fails only for one that cannot be encoded."""
        number = self._number()
        self._put(number, action)
        return number

    def ask(self, action: wire.Action, timeout: float | None) -> wire.Report:
        """Waits for the answer to a request. One that nobody waits for any more is cancelled."""
        number = self._number()
        answer: Future[wire.Report] = Future()
        with self._lock:
            if self.error is not None:
                raise self.error.with_traceback(None)
            self._put(number, action)
            self._calls[number] = answer
        try:
            return answer.result(timeout)
        except TimeoutError:
            raise TimeoutError("the server has not answered in time") from None
        finally:
            if not answer.done():
                self._put(0, wire.Cancel(request=number))

    def close(self) -> None:
        """Ends the session in order, which reverts its open transaction."""
        self._put(0, wire.Close())
        self._reader.join(FAREWELL)
        self.shut()

    def shut(self) -> None:
        """Ends the stream at once, and waits until the listener has been told."""
        self._stream.cancel()
        self._reader.join()
        self._channel.close()

    def _number(self) -> int:
        with self._lock:
            return next(self._numbers)

    def _put(self, number: int, action: wire.Action) -> None:
        self._outgoing.put(_frames.encode(wire.Request(id=number, action=action), self.welcome.limits.frame_bytes))

    def _read(self) -> None:
        cause = closed()
        try:
            for frame in self._stream:
                self._take(_frames.decode(frame))
        except grpc.RpcError as error:
            cause = Error("connection_lost", "Unavailable", error.details() or error.code().name)
        except Error as error:
            cause = error
        finally:
            self._end(cause)

    def _take(self, event: wire.Event) -> None:
        report = event.report
        match report:
            case wire.Refused():
                raise reported(report.failure)
            case wire.Bye():
                raise reported(report.failure) if report.failure else Error("session_closed", "Unavailable", report.text or "the session is closed")
            case wire.Welcome():
                self._welcomed = True
            case wire.Notice():
                if self._listener is None:  # every session gets them
                    _log.log(_LEVELS[report.severity], "%s", report.text)
                return
            case wire.SubscriptionRows():
                # Nobody reads them, and without credit a blocking subscription would hold its relay up.
                self._put(0, wire.Credit(subscription=report.subscription, batches=1))
                return
            case wire.SubscriptionOpened() | wire.SubscriptionClosed():
                return
        if self._listener is not None:
            self._listener._arrive(self, event)
        with self._lock:
            answer = self._calls.pop(event.request, None)
        if answer is not None:
            answer.set_result(report)

    def _end(self, error: Error) -> None:
        self._stream.cancel()
        self._outgoing.put(None)
        if not self._welcomed:
            if error.code == "connection_lost":
                error = Error("connect_failed", "Unavailable", f"cannot connect to {self.address}: {error}")
        elif error.class_ != "Authentication":  # no new connection mends credentials that have ended
            error = Error("connection_lost", "Unavailable", f"the connection to {self.address} is lost", error)
        with self._lock:
            self.error = error
            calls, self._calls = self._calls, {}
        for answer in calls.values():
            answer.set_exception(error)
        if self._listener is not None:
            self._listener._lose(self, error)
