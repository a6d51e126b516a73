"""Consumes groups and follows streams of Penstock. Begin with `PenstockClient`."""

from ._client import PenstockClient
from ._errors import PenstockError
from ._events import Event, Message
from ._health import ConsumerState
from ._verdicts import Reject, RetryLater

__all__ = ["ConsumerState", "Event", "Message", "PenstockClient", "PenstockError", "Reject", "RetryLater"]
