import json
import random
import ssl
import uuid
from collections.abc import Callable, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, wait
from dataclasses import dataclass, replace
from functools import partial
from http.client import HTTPException, HTTPMessage
from time import monotonic, sleep
from typing import Any

from ._connections import Reply
from ._errors import PenstockError, unexpected_answer
from ._json import parse
from ._nodes import Nodes
from ._threads import TICK_SECONDS, Single, spawn
from ._watch import MAX_ALLOWANCE_SECONDS, PROBE_PATH, Watch

CONNECT_SECONDS = 5
# This is longer than a node needs for any response.
ANSWER_SECONDS = 15
# An election is over after this time. Until then the pauses stay short, so that the new leader is found at once.
ELECTION_SECONDS = 5
MIN_PAUSE_SECONDS = 0.2
MAX_PAUSE_SECONDS = 5

OnRetry = Callable[[PenstockError], object]


class AbandonedError(Exception):
    """The caller has stopped waiting for a request."""


class Attempt:
    """Names a receive, so that a repetition gets the messages of a response that was lost."""

    def __init__(self) -> None:
        self._id = uuid.uuid4().hex
        self.number = 0

    def next_headers(self) -> dict[str, str]:
        self.number += 1
        return {"Penstock-Attempt-Id": self._id, "Penstock-Attempt-Number": str(self.number)}


@dataclass(frozen=True)
class Call:
    path: str
    is_over: Callable[[], bool]
    """Tells whether to abandon the request."""
    body: dict[str, Any] | None = None
    """A request with a body is a POST."""
    wait_seconds: float = 0
    """How long the node may hold the request."""
    repeated_body: dict[str, Any] | None = None
    """Takes the place of the body after a fault."""
    attempt: Attempt | None = None
    is_watched: bool = True
    """Whether to give the request up when its node falls silent."""


@dataclass(frozen=True)
class Response:
    url: str
    headers: HTTPMessage
    json: Any


class Outage:
    """Paces the tries after faults. A pause comes only before a node that has failed since the last pause."""

    def __init__(self) -> None:
        self._paused_seconds = 0.0
        self._failed: set[str] = set()

    def pause_seconds(self, failed: str, following: str) -> float:
        self._failed.add(failed)
        if following not in self._failed:
            return 0
        self._failed.clear()
        longest = min(MAX_PAUSE_SECONDS, max(MIN_PAUSE_SECONDS, (self._paused_seconds - ELECTION_SECONDS) / 2))
        # It is random, so that clients do not return together.
        pause = random.uniform(longest / 2, longest)
        self._paused_seconds += pause
        return pause


class Transport:
    """Sends the requests of one consumer or one reader, and keeps their connections. Thread-safe."""

    def __init__(self, urls: Sequence[str], token: str, tls: ssl.SSLContext | None, on_retry: OnRetry) -> None:
        self._nodes = Nodes(random.sample(urls, len(urls)))
        self._watches = {url: Watch(url, tls, partial(self._nodes.fell_silent, url)) for url in urls}
        self._askers = {url: Single("ask") for url in urls}
        self._headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        self._on_retry = on_retry

    def send(self, call: Call) -> Response:
        """Repeats the request on other nodes for as long as its fault may pass."""
        for_leader = call.path.startswith("/v1/groups/")
        for other in self._nodes.to_ask(monotonic()) if for_leader else []:
            self._ask(other)
        untrusted = set()
        outage = Outage()
        while not call.is_over():
            url = self._nodes.choose(for_leader)
            try:
                return self._try(url, call)
            except PenstockError as error:
                if isinstance(error.__cause__, ssl.SSLCertVerificationError):
                    untrusted.add(url)
                if not error.passes or len(untrusted) == len(self._watches):
                    raise
                self._on_retry(error)
            self._nodes.failed(url)
            for silent in self._nodes.silent():
                self._ask(silent)
            until = monotonic() + outage.pause_seconds(url, self._nodes.choose(for_leader))
            while (left := until - monotonic()) > 0 and not call.is_over():
                sleep(min(left, TICK_SECONDS))
            call = replace(call, body=call.repeated_body or call.body)
        raise AbandonedError

    def close(self) -> None:
        for watch in self._watches.values():
            watch.pool.close()

    def _ask(self, url: str) -> None:
        """Finds out in the background whether a node responds, and whether it is the leader."""
        until = monotonic() + MAX_ALLOWANCE_SECONDS
        call = Call(PROBE_PATH, lambda: self._watches[url].pool.is_closed or monotonic() >= until, is_watched=False)
        self._askers[url].start(partial(self._try, url, call))

    def _try(self, url: str, call: Call) -> Response:
        try:
            reply = self._exchange(self._watches[url], call)
            self._nodes.answered(url, reply.headers["penstock-node"], reply.headers["penstock-leader"])
            kind = reply.headers.get_content_type()
            if reply.status == 204 or (reply.status == 200 and kind == "application/json"):
                return Response(url, reply.headers, parse(reply.body) if reply.status == 200 else None)
            if kind == "application/problem+json":
                raise PenstockError(reply.status, parse(reply.body))
        except (OSError, HTTPException, ValueError) as cause:
            detail = f"no answer from {url}: {cause}"
            if isinstance(cause, ssl.SSLCertVerificationError):
                detail += "; for a private authority set PENSTOCK_CA_FILE, or pass ca_file"
            raise PenstockError(0, {"code": "NO_ANSWER", "detail": detail}) from cause
        # A redirect ends here too, because it would take the key to another server.
        raise unexpected_answer(url, reply.status, kind)

    def _exchange(self, watch: Watch, call: Call) -> Reply:
        """Another thread makes the calls that block, so that this one can abandon them."""
        alarm: Future[Any] = watch.alarm if call.is_watched else Future()
        headers = self._headers | (call.attempt.next_headers() if call.attempt else {})
        connection = watch.pool.take()

        def exchange() -> Reply:
            connection.open(CONNECT_SECONDS)
            body = None if call.body is None else json.dumps(call.body).encode()
            return connection.exchange(call.path, body, headers, call.wait_seconds + ANSWER_SECONDS)

        since = monotonic()
        outcome = spawn("request", exchange)
        try:
            while outcome not in wait([outcome, alarm], TICK_SECONDS, FIRST_COMPLETED).done:
                if call.is_over():
                    raise AbandonedError
                if alarm.done():
                    raise TimeoutError("the node has fallen silent")
                if call.is_watched:
                    watch.waits(since)
            reply = outcome.result()
        except BaseException:
            connection.abort()
            outcome.add_done_callback(lambda _: connection.close())
            raise
        watch.responded(reply.seconds)
        watch.pool.keep(connection)
        return reply
