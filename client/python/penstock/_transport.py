import json
import random
import socket
import ssl
import threading
import time
from collections.abc import Callable, Sequence
from concurrent.futures import wait
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from http.client import HTTPConnection, HTTPException, HTTPMessage, HTTPSConnection
from typing import Any
from urllib.parse import urlsplit

from ._errors import PenstockError, unexpected_answer
from ._json import parse
from ._nodes import Nodes
from ._threads import TICK_SECONDS, spawn

CONNECT_SECONDS = 5
# This is longer than a node needs for any response.
ANSWER_SECONDS = 15
# Nodes and proxies close idle connections, by default after a longer time than this.
IDLE_SECONDS = 4

OnRetry = Callable[[PenstockError], object]


class AbandonedError(Exception):
    """The caller has stopped waiting for a request."""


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


@dataclass(frozen=True)
class Response:
    url: str
    headers: HTTPMessage
    json: Any


def retry_seconds(rounds: int, chance: float) -> float:
    """The pause when each node has failed this often. It is random, so that clients do not return together."""
    return min(5.0, 0.1 * 2.0 ** min(rounds, 6)) * (1 + chance) / 2


class Transport:
    """Sends the requests of one consumer or one reader, and keeps their connections. Thread-safe."""

    def __init__(self, urls: Sequence[str], token: str, tls: ssl.SSLContext | None, on_retry: OnRetry) -> None:
        self.nodes = Nodes(random.sample(urls, len(urls)))
        self._count = len(urls)
        self._headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        self._tls = tls
        self._on_retry = on_retry
        self._lock = threading.Lock()
        self._idle: dict[str, list[tuple[HTTPConnection, float]]] = {url: [] for url in urls}
        self._closed = threading.Event()

    def send(self, call: Call) -> Response:
        """Repeats the request on other nodes for as long as its fault may pass."""
        for_leader = call.path.startswith("/v1/groups/")
        for other in self.nodes.to_ask(time.monotonic()) if for_leader else []:
            spawn("ask", partial(self._attempt, other, Call("/health/live", self._closed.is_set)))
        untrusted = set()
        failures = 0
        while not call.is_over():
            url = self.nodes.choose(for_leader)
            try:
                return self._attempt(url, call)
            except PenstockError as error:
                if isinstance(error.__cause__, ssl.SSLCertVerificationError):
                    untrusted.add(url)
                if not error.passes or len(untrusted) == self._count:
                    raise
                self._on_retry(error)
            self.nodes.failed(url)
            until = time.monotonic() + retry_seconds(failures // self._count, random.random())
            while (left := until - time.monotonic()) > 0 and not call.is_over():
                time.sleep(min(left, TICK_SECONDS))
            failures += 1
            call = replace(call, body=call.repeated_body or call.body)
        raise AbandonedError

    def close(self) -> None:
        with self._lock:
            self._closed.set()
            for idle in self._idle.values():
                while idle:
                    idle.pop()[0].close()

    def _attempt(self, url: str, call: Call) -> Response:
        try:
            status, headers, body = self._exchange(url, call)
            self.nodes.answered(url, headers["penstock-node"], headers["penstock-leader"])
            kind = headers.get_content_type()
            if status == 204 or (status == 200 and kind == "application/json"):
                return Response(url, headers, parse(body) if status == 200 else None)
            if kind == "application/problem+json":
                raise PenstockError(status, parse(body))
        except (OSError, HTTPException, ValueError) as cause:
            detail = f"no answer from {url}: {cause}"
            if isinstance(cause, ssl.SSLCertVerificationError):
                detail += "; for a private authority set PENSTOCK_CA_FILE, or pass ca_file"
            raise PenstockError(0, {"code": "NO_ANSWER", "detail": detail}) from cause
        # A redirect ends here too, because it would take the key to another server.
        raise unexpected_answer(url, status, kind)

    def _exchange(self, url: str, call: Call) -> tuple[int, HTTPMessage, bytes]:
        """Another thread makes the calls that block, so that this one can abandon them."""
        connection = self._connection(url)
        abandoned = threading.Event()

        def exchange() -> tuple[int, HTTPMessage, bytes]:
            if connection.sock is None:
                connection.connect()
            if abandoned.is_set():
                raise AbandonedError
            connection.sock.settimeout(call.wait_seconds + ANSWER_SECONDS)
            body = None if call.body is None else json.dumps(call.body).encode()
            connection.request("POST" if body else "GET", urlsplit(url).path + call.path, body, self._headers)
            with connection.getresponse() as response:
                return response.status, response.headers, response.read()

        outcome = spawn("request", exchange)
        try:
            while not wait([outcome], TICK_SECONDS).done:
                if call.is_over():
                    raise AbandonedError
            result = outcome.result()
        except BaseException:
            abandoned.set()
            if (open_socket := connection.sock) is not None:
                with suppress(OSError):
                    # The method of an SSLSocket would also turn off the encryption of what is still being sent.
                    socket.socket.shutdown(open_socket, socket.SHUT_RDWR)
            outcome.add_done_callback(lambda _: connection.close())
            raise
        self._keep(url, connection)
        return result

    def _connection(self, url: str) -> HTTPConnection:
        with self._lock:
            idle = self._idle[url]
            while idle and time.monotonic() - idle[0][1] > IDLE_SECONDS:
                idle.pop(0)[0].close()
            if idle:
                return idle.pop()[0]
        parts = urlsplit(url)
        if parts.scheme == "https":
            return HTTPSConnection(parts.netloc, timeout=CONNECT_SECONDS, context=self._tls)
        return HTTPConnection(parts.netloc, timeout=CONNECT_SECONDS)

    def _keep(self, url: str, connection: HTTPConnection) -> None:
        with self._lock:
            if self._closed.is_set():
                connection.close()
            else:
                self._idle[url].append((connection, time.monotonic()))
