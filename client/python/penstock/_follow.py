"""Follows a stream with long polls, so a slow reader holds nothing on the node."""

import json
import re
from collections.abc import Callable, Generator, Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple
from urllib.parse import quote, urlencode

from ._errors import unexpected_answer
from ._events import Event
from ._transport import AbandonedError, Call, Transport

WAIT_SECONDS = 15

# The positions from a node that are no plain offsets: that before the first event, and those with the proof of a token.
REPORTED = re.compile(r"-0{14}1|(-0{14}1|[0-9]{16})_\S+")


class Page(NamedTuple):
    events: list[Event]
    position: str | None
    """The position after the events, unless the reader was there before."""


def start_of(at: str | int | None, after: str | int | None) -> dict[str, str]:
    name, given = ("after", after) if after is not None else ("at", "earliest" if at is None else at)
    words = ("earliest", "latest") if name == "at" else ()
    # An offset from a file may have a line end.
    text = str(given).strip()
    is_reported = name == "after" and REPORTED.fullmatch(text)
    if text not in words and not is_reported and not re.fullmatch("[0-9]{1,16}", text):
        raise ValueError(f"expected {' or '.join([*words, 'the offset of an event'])} as '{name}', but got {given!r}")
    return {name: text}


def selection_of(
    tables: Sequence[str],
    actions: Sequence[str],
    where: str | None,
    transform: Mapping[str, Any] | None,
    accept: Sequence[str],
) -> dict[str, str]:
    selection = {
        "tables": tables if isinstance(tables, str) else ",".join(tables),
        "actions": actions if isinstance(actions, str) else ",".join(actions),
        "where": where,
        "transform": json.dumps(dict(transform)) if transform else None,
        "accept": accept if isinstance(accept, str) else ",".join(accept),
    }
    return {name: value for name, value in selection.items() if value}


def pages(
    transport: Transport, stream: str, start: dict[str, str], selection: dict[str, str], is_over: Callable[[], bool]
) -> Generator[Page, None, None]:
    # The first request does not wait. If it lost its node meanwhile, `latest` would mean a later event at the next one.
    position = start
    before = start.get("after")
    with suppress(AbandonedError):
        while True:
            path = f"/v1/streams/{quote(stream, safe='')}?{urlencode(position | selection, quote_via=quote)}"
            response = transport.send(Call(path, is_over, wait_seconds=WAIT_SECONDS))
            # The events cannot give the position, because a filter leaves some out and a transform changes their form.
            after = response.headers["Stream-Next-Offset"]
            if after is None:
                raise unexpected_answer(response.url, 200, "no Stream-Next-Offset")
            position = {"offset": after, "live": "long-poll", "wait": f"{WAIT_SECONDS}s"}
            if response.json or after != before:
                yield Page([Event(item) for item in response.json or ()], after if after != before else None)
            before = after
