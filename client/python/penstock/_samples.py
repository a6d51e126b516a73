import json
import uuid
from collections.abc import Mapping
from datetime import date, datetime, time, timezone
from decimal import Decimal

from ._events import Event, Message
from ._json import parse

_ACTIONS = ("insert", "update", "delete", "read")


def message_for(
    table: str,
    row: Mapping[str, object],
    *,
    action: str = "insert",
    changes: Mapping[str, object] | None = None,
    key: Mapping[str, object] | None = None,
    context: Mapping[str, object] | None = None,
    delivery_count: int = 1,
    replay: bool = False,
) -> Message:
    """Makes a message without a server. Values become what an event has, so a `Decimal` or a `datetime` is a `str`.

    Args:
        table: Such as `public.orders` or `timers.unpaid`.
        changes: The old values of an update.
        key: By default the column `id`, if the row has one.
    """
    schema, _, name = table.replace('"', "").partition(".")
    if not (schema and name):
        raise ValueError(f"expected a table as schema.table, such as public.orders, but got {table!r}")
    if action not in _ACTIONS:
        raise ValueError(f"expected one of {', '.join(_ACTIONS)} as the action, but got {action!r}")
    now = datetime.now(timezone.utc)
    event = {
        "id": uuid.uuid4().hex[:26].upper(),
        "offset": "0" * 16,
        "action": action,
        "record": dict(row),
        "changes": changes or {},
        "unchanged": [],
        "metadata": {
            "stream": "main",
            "database": "test",
            "schema": schema,
            "table": name,
            "key": key or ({"id": row["id"]} if "id" in row else None),
            "commit_lsn": "0/0",
            "commit_ordinal": 0,
            "commit_timestamp": now.strftime("%Y-%m-%dT%H:%M:%S.%fZ"),
            "xid": 0,
            **({} if context is None else {"context": context}),
        },
    }
    parsed = Event(parse(json.dumps(event, default=_as_in_event).encode()))
    return Message(parsed, "test", delivery_count, now, replay=replay)


def _as_in_event(value: object) -> object:
    if isinstance(value, datetime) and value.tzinfo:
        value = value.astimezone(timezone.utc)
    if isinstance(value, date | time):
        return value.isoformat()
    if isinstance(value, Decimal | uuid.UUID):
        return str(value)
    if isinstance(value, bytes):
        return f"\\x{value.hex()}"
    if isinstance(value, Mapping):
        return dict(value)
    raise TypeError(f"expected a value that a column can have, but got a {type(value).__name__}")
