"""What a producer knows of its log."""

import dataclasses
import threading
from collections.abc import Callable

from ._errors import Error

_LAST_OFFSET = 1 << 62


@dataclasses.dataclass
class Log:
    """The lock of its producer guards it."""

    next: int
    """The offset of the next row."""
    on_repeat: Callable[[Error], object] | None
    broken: Error | None = None
    """Why it takes no further batch: the rows behind a refused one would get its offsets, or leave a hole."""
    hole: int | None = None
    """The first offset of the batches that were given up. State would ignore their rows for ever if the log went on behind it."""
    backoff: threading.Timer | None = None
    """Present while the producer waits after a failed batch."""

    def __post_init__(self) -> None:
        if not isinstance(self.next, int) or not 0 <= self.next <= _LAST_OFFSET:
            raise ValueError("offset must be an integer from 0 to 2^62")

    def extend(self, rows: int) -> int:
        """Returns the offset of further rows."""
        self.next += rows
        return self.next - rows

    def give_up(self, offset: int, cause: Error) -> None:
        if self.hole is None or offset < self.hole:
            self.hole, self.broken = offset, cause
