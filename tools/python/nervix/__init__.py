"""Client of the Nervix stream processor: commands, producers and consumers. Begin with `connect`."""

from . import wire
from ._apply import Difference
from ._client import Client, connect, new_reference
from ._connection import TLS
from ._consumer import Batch, Consumer, StaleAttempt
from ._errors import BatchError, Error, OutcomeUnknown
from ._handle import HandleEnded
from ._producer import Pending, Producer
from ._tables import ArrowStream, Data
from .wire import BatchOutcome, HandleEnd, HandleField, Result

__all__ = [
    "TLS",
    "ArrowStream",
    "Batch",
    "BatchError",
    "BatchOutcome",
    "Client",
    "Consumer",
    "Data",
    "Difference",
    "Error",
    "HandleEnd",
    "HandleEnded",
    "HandleField",
    "OutcomeUnknown",
    "Pending",
    "Producer",
    "Result",
    "StaleAttempt",
    "connect",
    "new_reference",
    "wire",
]
