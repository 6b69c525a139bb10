"""Where to connect, and for how long to try."""

import threading
import time

from ._connection import Connection, Listener, Login
from ._errors import Error, passing

_MOST_NAMED = 64
_FIRST_PAUSE, _LONGEST_PAUSE = 0.05, 0.5


class Deadline:
    def __init__(self, timeout: float | None) -> None:
        self._at = None if timeout is None else time.monotonic() + timeout

    def left(self) -> float | None:
        return None if self._at is None else max(0.0, self._at - time.monotonic())

    def within(self, seconds: float) -> float:
        left = self.left()
        return seconds if left is None else min(seconds, left)


class Tries:
    """Paces the tries of one request, for `patience` seconds from the end of the first, or until `ended` is set."""

    def __init__(self, patience: float | None, ended: threading.Event, deadline: Deadline | None = None) -> None:
        self._patience, self._ended, self._deadline = patience, ended, deadline or Deadline(None)
        self._limit: Deadline | None = None
        self._pause = 0.0

    def again(self) -> bool:
        """Waits for the next try, and tells whether there is one. The second follows at once, as most redirects need no more."""
        if self._limit is not None and self._limit.left() == 0:
            return False
        self._limit = self._limit or Deadline(self._patience)
        ended = self._ended.wait(self._deadline.within(self._pause))
        self._pause = min(2 * self._pause or _FIRST_PAUSE, _LONGEST_PAUSE)
        return not ended and self._deadline.left() != 0


class Nodes:
    """The addresses that the user has given and those that servers have named, in the order in which they are tried."""

    def __init__(self, addresses: list[str], login: Login, patience: float) -> None:
        self.patience = patience
        self._given, self._login = addresses, login
        self._lock = threading.Lock()
        self._named: list[str] = []
        self._avoided: list[str] = []

    def connect(self, preferred: str, former: Connection | None, deadline: Deadline, listener: Listener | None = None) -> Connection:
        """Replaces a connection by one to the first node that answers, or raises the failure of the first."""
        if former is not None:
            former.shut()
        with self._lock:
            known = [address for address in self._given + self._named if address not in self._avoided] + self._avoided
        addresses = list(dict.fromkeys(filter(None, [preferred, *known])))
        errors: list[Error] = []
        for address in addresses:
            login = Login(self._login.authenticate, self._login.tls, deadline.within(self._login.timeout))
            reach = login.timeout if address == addresses[-1] else login.timeout / 4  # a machine that is gone refuses nothing
            try:
                connection = Connection(address, login, former.welcome.session if former else "", reach, listener)
            except Error as error:
                if not passing(error) or deadline.left() == 0:
                    raise
                errors.append(error)
                continue
            # The former ones stay, because a node that has just started names only itself.
            named = [node.endpoint for node in connection.welcome.nodes if node.endpoint]
            with self._lock:
                self._named = list(dict.fromkeys(named + self._named))[:_MOST_NAMED]
            return connection
        raise errors[0]

    def avoid(self, address: str) -> bool:
        """Puts a node behind all others, and tells whether there is another."""
        with self._lock:
            others = set(self._given + self._named) - {address}
            self._avoided = [known for known in self._avoided if known in others] + [address]
            return bool(others)
