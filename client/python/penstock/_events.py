import threading
from dataclasses import dataclass, field
from datetime import datetime
from functools import lru_cache
from typing import Any, cast


@dataclass(frozen=True)
class Event:
    """An event of a stream. If a transform has a format or a body, use `json`: the properties read a native event."""

    json: Any
    """The whole event, also with members that this version does not know. Fractions in it are of the type `Decimal`."""

    @property
    def id(self) -> str:
        """Names this change, and is the same at each delivery."""
        return cast(str, self.json["id"])

    @property
    def offset(self) -> str:
        """The position in the stream. It has 16 digits, so offsets can be compared as text."""
        return cast(str, self.json["offset"])

    @property
    def action(self) -> str:
        """What happened, such as `insert`, `update`, `delete` or `gap`."""
        return cast(str, self.json["action"])

    @property
    def record(self) -> dict[str, Any]:
        """The row, which can lack an `unchanged` column. It is empty for a truncate."""
        return self.json["record"] or {}

    @property
    def changes(self) -> dict[str, Any]:
        """The old values of the changed columns, as far as Postgres sends them."""
        return self.json["changes"] or {}

    @property
    def unchanged(self) -> list[str]:
        """The columns whose large value an update did not change. In `record` it can be missing."""
        return cast(list[str], self.json["unchanged"])

    @property
    def metadata(self) -> dict[str, Any]:
        """Where and when the change happened, with members such as `table`, `key` and `commit_timestamp`."""
        return cast(dict[str, Any], self.json["metadata"])


class _LazySignal:
    """Makes the signal of a message when it is first read, because that is costly, and few handlers read it."""

    def __get__(self, message: "Message | None", owner: object) -> Any:
        if message is None:
            return self
        # Of two threads that read it first, both get the same one.
        return message.__dict__.get("signal") or message.__dict__.setdefault("signal", threading.Event())

    def __set__(self, message: "Message", signal: object) -> None:
        if signal is not self:  # The default of the field.
            message.__dict__["signal"] = signal


@dataclass(frozen=True)
class Message:
    """An event under a lease."""

    event: Event
    receipt: str
    delivery_count: int
    """It is 1 at the first delivery."""
    first_delivered_at: datetime
    filter_error: str | None = None
    """Why the group's filter has failed on the event, which is then delivered."""
    signal: threading.Event = field(default=cast(Any, _LazySignal()), repr=False, compare=False)
    """Is set if the lease is lost, or if the handler outlasts its timeout or a stop. The handler should then end."""
    replay: bool = False
    """Whether a replay has sent it. Its event is the same as the first time."""

    def __getstate__(self) -> dict[str, object]:
        """A copy has the same signal, even if nobody has read it yet."""
        return {**self.__dict__, "signal": self.signal}


@lru_cache(maxsize=1)
def _time(text: str) -> datetime:
    """The messages of a response mostly have the same time."""
    # Python 3.10 does not read the Z.
    return datetime.fromisoformat(text.replace("Z", "+00:00"))


def message_of(leased: dict[str, Any]) -> Message:
    return Message(
        Event(leased["event"]),
        leased["receipt"],
        leased["delivery_count"],
        _time(leased["first_delivered_at"]),
        leased.get("filter_error"),
        replay=leased.get("replay", False),
    )
