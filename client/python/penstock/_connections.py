"""Connections that block one thread, and that another thread can end."""

import io
import selectors
import socket
import ssl
import struct
from collections import deque
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from http.client import HTTP_PORT, HTTPS_PORT, HTTPConnection, HTTPMessage, HTTPResponse, RemoteDisconnected
from time import monotonic
from typing import Any
from urllib.parse import urlsplit

# Nodes and proxies close idle connections, by default after a longer time than this.
IDLE_SECONDS = 4


@dataclass(frozen=True)
class Reply:
    status: int
    headers: HTTPMessage
    body: bytes
    seconds: float
    """The time from the request to the head of its response."""


class _Input(io.RawIOBase):
    """Tells of all bytes that arrive, because a large response can take long."""

    def __init__(self, source: io.RawIOBase, on_bytes: Callable[[], object]) -> None:
        self._source = source
        self._on_bytes = on_bytes
        self.has_ended = False

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int | None:
        if count := self._source.readinto(buffer):
            self._on_bytes()
        else:
            self.has_ended = True
        return count

    def close(self) -> None:
        self._source.close()
        super().close()


class _Response(HTTPResponse):
    def __init__(self, on_bytes: Callable[[], object], sock: socket.socket, *rest: Any, **named: Any) -> None:
        super().__init__(sock, *rest, **named)
        self._input = _Input(self.fp.detach(), on_bytes)
        self.fp = io.BufferedReader(self._input)

    def begin(self) -> None:
        super().begin()
        # The base class takes half a head for a whole one, which would look like the response of another server.
        if self._input.has_ended:
            raise RemoteDisconnected("the connection has ended within the head of the response")


class Connection(HTTPConnection):
    """One thread uses it at a time, but any thread may call `abort`."""

    def __init__(self, url: str, tls: ssl.SSLContext | None, on_bytes: Callable[[], object]) -> None:
        parts = urlsplit(url)
        self._prefix = parts.path
        self._tls = tls if parts.scheme == "https" else None
        self.default_port = HTTPS_PORT if self._tls else HTTP_PORT
        super().__init__(parts.netloc)
        self.response_class = partial(_Response, on_bytes)  # type: ignore[assignment]
        # The base class forgets its socket while it still reads the last response.
        self._socket: socket.socket | None = None
        self._is_aborted = False

    def open(self, seconds: float) -> None:
        """Connects, unless it is connected."""
        if self.sock is None:
            self.timeout = seconds
            self.connect()

    def connect(self) -> None:
        super().connect()
        if self._tls:
            self.sock = self._tls.wrap_socket(self.sock, server_hostname=self.host, do_handshake_on_connect=False)
        self._socket = self.sock
        if self._is_aborted:
            raise ConnectionAbortedError
        if isinstance(self.sock, ssl.SSLSocket):
            self.sock.do_handshake()

    def exchange(self, path: str, body: bytes | None, headers: Mapping[str, str], seconds: float) -> Reply:
        self.sock.settimeout(seconds)
        sent_at = monotonic()
        self.request("POST" if body else "GET", self._prefix + path, body, headers)
        with self.getresponse() as response:
            took = monotonic() - sent_at
            return Reply(response.status, response.headers, response.read(), took)

    def has_unread_bytes(self) -> bool:
        with suppress(OSError, ValueError), selectors.DefaultSelector() as selector:
            selector.register(self.sock, selectors.EVENT_READ)
            return bool(selector.select(0))
        return False

    def abort(self) -> None:
        """Wakes the thread that uses the connection, or keeps it from sending if it is still connecting."""
        self._is_aborted = True
        if (open_socket := self._socket) is not None:
            with suppress(OSError):
                # Otherwise the system would still deliver the request when the node is back, and nobody would read
                # the messages that it leases.
                open_socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            with suppress(OSError):
                # The method of an SSLSocket would also turn off the encryption of what is still being sent.
                socket.socket.shutdown(open_socket, socket.SHUT_RDWR)


class Pool:
    """Keeps the idle connections to one node. Thread-safe.

    It has no lock and shuts no socket down, so a forked child can close it without harm to itself or its parent.
    """

    def __init__(self, url: str, tls: ssl.SSLContext | None, on_bytes: Callable[[], object]) -> None:
        self._new = partial(Connection, url, tls, on_bytes)
        self._idle: deque[tuple[Connection, float]] = deque()
        self.is_closed = False

    def take(self) -> Connection:
        with suppress(IndexError):
            while monotonic() - self._idle[0][1] > IDLE_SECONDS:
                self._idle.popleft()[0].close()
            return self._idle.pop()[0]
        return self._new()

    def keep(self, connection: Connection) -> None:
        self._idle.append((connection, monotonic()))
        if self.is_closed:
            self.clear()

    def clear(self) -> None:
        with suppress(IndexError):
            while True:
                self._idle.pop()[0].close()

    def close(self) -> None:
        self.is_closed = True
        self.clear()
