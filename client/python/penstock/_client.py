import asyncio
import inspect
import os
import re
import ssl
import threading
from collections.abc import AsyncGenerator, Callable, Generator, Mapping, Sequence
from contextlib import closing, nullcontext
from typing import Any

from ._calls import Around, Handler, Wrapped
from ._consumer import OnError, Work, consume
from ._events import Event, Message
from ._follow import pages, selection_of, start_of
from ._health import LOG, Health, OnState, QuietLog
from ._leases import MAX_BATCH, Limits
from ._nodes import parse_urls
from ._signals import stop_signals
from ._spans import traced
from ._threads import Flag, Loop, has_running_loop, in_thread
from ._transport import OnRetry, Transport


def _ignore(_: object) -> None:
    pass


def _log_error(error: BaseException, message: Message) -> None:
    # The `id` of a bare row is one of its values, which do not belong in a log.
    is_native = isinstance(message.event.json, dict) and {"id", "offset", "metadata"} <= message.event.json.keys()
    what = f"event {message.event.id}" if is_native else "a message"
    LOG.error("%s failed (delivery %d)", what, message.delivery_count, exc_info=error)


class PenstockClient:
    """A client of one cluster. It is thread-safe, and has connections only while it consumes or follows."""

    def __init__(
        self,
        url: str | Sequence[str] | None = None,
        token: str | None = None,
        *,
        ca_file: str | os.PathLike[str] | None = None,
    ) -> None:
        """Takes what is not given from `PENSTOCK_URL`, `PENSTOCK_TOKEN` and `PENSTOCK_CA_FILE`.

        Args:
            url: The URLs of the nodes, as a list or with commas between.
            token: A key, as `<id>.<secret>`.
            ca_file: The certificates to trust for https, in PEM, instead of those of the system.
        """
        self._urls = parse_urls(os.environ.get("PENSTOCK_URL", "") if url is None else url)
        self._token = (os.environ.get("PENSTOCK_TOKEN", "") if token is None else token).strip()
        if not re.fullmatch("[!-~]+", self._token):
            seen = "a character that no key has" if self._token else "none: set PENSTOCK_TOKEN, or pass token"
            raise ValueError(f"expected a key such as <id>.<secret>, but got {seen}")
        ca_file = ca_file or os.environ.get("PENSTOCK_CA_FILE", "").strip() or None
        has_tls = ca_file or any(url.lower().startswith("https:") for url in self._urls)
        try:
            self._tls = ssl.create_default_context(cafile=ca_file) if has_tls else None
        except OSError as error:
            raise ValueError(f"expected certificates in PEM in the file {ca_file}: {error}") from None
        if self._tls:
            # From Python 3.13 on this refuses an authority that `openssl req` makes, which the other clients accept.
            self._tls.verify_flags &= ~ssl.VERIFY_X509_STRICT

    def consume(
        self,
        group: str,
        handler: Handler,
        *,
        around: Around | None = None,
        concurrency: int = 1,
        batch: int = MAX_BATCH,
        timeout_seconds: float | None = None,
        stop: Flag | None = None,
        on_error: OnError = _log_error,
        on_retry: OnRetry | None = None,
        on_state: OnState = _ignore,
    ) -> None:
        """Handles the messages of a group until it is stopped, and extends their leases meanwhile.

        Args:
            handler: A plain or an `async` function, which runs in another thread. Its message is acknowledged when it
                returns, and is delivered again if it raises. `Reject` and `RetryLater` say "never again" and "later".
            around: Takes a message, and returns a context manager inside which the handler is called. Calls that run at
                the same time never share the caller's context variables, so set here those that they need.
            concurrency: How many messages are handled at once, up to 1,000.
            batch: The most messages that one request leases, up to 1,000.
            timeout_seconds: After this time the handler is signalled, and its delivery fails.
            stop: When it is set, no message is begun, and the handlers that run get 8 seconds. Without it, SIGINT and
                SIGTERM do that to a consumer in the main thread.
            on_error: Learns why a delivery has failed. By default that is logged.
            on_retry: Learns of each fault that passes, such as a node that stops. By default that is logged, at most
                once a minute.
            on_state: Learns each new `ConsumerState`, for example for a health check. It must return soon.

        Raises:
            PenstockError: For a fault that does not pass, such as `UNKNOWN_GROUP`.
        """
        if has_running_loop():
            raise RuntimeError("consume() would block the running event loop: await consume_async() instead")
        _check(group, on_error, _ignore if on_retry is None else on_retry, on_state)
        limits = Limits(concurrency, batch, timeout_seconds)
        with stop_signals() if stop is None else nullcontext(stop) as flag, closing(Loop()) as loop:
            wrapped = traced(group, Wrapped(handler, around))
            work = Work(wrapped, limits, on_error, loop, flag.is_set, Health(group, on_retry, on_state))
            consume(self._transport(work.health.failed), group, work)

    async def consume_async(
        self,
        group: str,
        handler: Handler,
        *,
        around: Around | None = None,
        concurrency: int = 1,
        batch: int = MAX_BATCH,
        timeout_seconds: float | None = None,
        stop: Flag | None = None,
        on_error: OnError = _log_error,
        on_retry: OnRetry | None = None,
        on_state: OnState = _ignore,
    ) -> None:
        """Does what `consume` does, but runs an `async` handler on the caller's event loop.

        It leaves signals to the application. If its task is cancelled, it stops in the same way as with `stop`.
        """
        _check(group, on_error, _ignore if on_retry is None else on_retry, on_state)
        limits = Limits(concurrency, batch, timeout_seconds)
        cancelled = threading.Event()
        loop = Loop(asyncio.get_running_loop())
        is_stopped = _any_set(stop, cancelled)
        wrapped = traced(group, Wrapped(handler, around))
        work = Work(wrapped, limits, on_error, loop, is_stopped, Health(group, on_retry, on_state))
        await in_thread("consumer", lambda: consume(self._transport(work.health.failed), group, work), cancelled)

    def stream(
        self,
        stream: str,
        *,
        at: str | int | None = None,
        after: str | int | None = None,
        tables: Sequence[str] = (),
        actions: Sequence[str] = (),
        where: str | None = None,
        transform: Mapping[str, Any] | None = None,
        accept: Sequence[str] = (),
        stop: Flag | None = None,
        on_retry: OnRetry | None = None,
        on_position: Callable[[str], object] | None = None,
    ) -> Generator[Event, None, None]:
        """Follows a stream. Each event comes once and in order, also when a node is lost.

        Args:
            at: `earliest`, which is the default, `latest`, or the offset of the first event that you want.
            after: The offset of the last event that you have, or a position from `on_position`. It takes precedence
                over `at`.
            tables: Names such as `public.orders`, or patterns such as `audit.*`.
            actions: Such as `insert`.
            where: An expression such as `record.amount > 100`.
            transform: What to get of each event.
            accept: The limitations to accept, such as `missing_old_values`.
            stop: Ends the loop when it is set.
            on_retry: Learns of each fault that passes. By default that is logged, at most once a minute.
            on_position: Gets each later position that the loop reaches, also while the filter selects nothing. Save it,
                and pass it as `after`. It is called when the loop has handled all events before the position.

        Raises:
            PenstockError: For a fault that does not pass, such as `OFFSET_TRIMMED`.
        """
        on_retry = QuietLog() if on_retry is None else on_retry
        _check(stream, on_retry)
        if inspect.iscoroutinefunction(on_position):
            raise TypeError("expected a plain function as on_position, because only stream_async can await one")
        is_over = _any_set(stop)
        selection = selection_of(tables, actions, where, transform, accept)
        with closing(self._transport(on_retry)) as transport:
            for page in pages(transport, stream, start_of(at, after), selection, is_over):
                for event in page.events:
                    if is_over():
                        return
                    yield event
                if on_position is not None and page.position is not None:
                    on_position(page.position)

    async def stream_async(
        self,
        stream: str,
        *,
        at: str | int | None = None,
        after: str | int | None = None,
        tables: Sequence[str] = (),
        actions: Sequence[str] = (),
        where: str | None = None,
        transform: Mapping[str, Any] | None = None,
        accept: Sequence[str] = (),
        stop: Flag | None = None,
        on_retry: OnRetry | None = None,
        on_position: Callable[[str], object] | None = None,
    ) -> AsyncGenerator[Event, None]:
        """Does what `stream` does, for `async for`. `on_position` may be an `async` function."""
        on_retry = QuietLog() if on_retry is None else on_retry
        _check(stream, on_retry)
        cancelled = threading.Event()
        is_over = _any_set(stop, cancelled)
        selection = selection_of(tables, actions, where, transform, accept)
        with closing(self._transport(on_retry)) as transport:
            source = pages(transport, stream, start_of(at, after), selection, is_over)
            while page := await in_thread("stream", lambda: next(source, None), cancelled):
                for event in page.events:
                    if is_over():
                        return
                    yield event
                if on_position is not None and page.position is not None:
                    saved = on_position(page.position)
                    if inspect.isawaitable(saved):
                        await saved

    def _transport(self, on_retry: OnRetry) -> Transport:
        return Transport(self._urls, self._token, self._tls, on_retry)


def _any_set(*flags: Flag | None) -> Callable[[], bool]:
    return lambda: any(flag.is_set() for flag in flags if flag is not None)


def _check(name: str, *callbacks: object) -> None:
    if not (isinstance(name, str) and name):
        raise ValueError(f"expected the name of a group or a stream, but got {name!r}")
    for callback in callbacks:
        if not callable(callback) or inspect.iscoroutinefunction(callback):
            raise TypeError(f"expected a plain function as on_error, on_retry or on_state, but got {callback!r}")
