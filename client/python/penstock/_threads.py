"""Joins threads and event loops."""

import asyncio
import contextvars
import os
import threading
from collections.abc import Awaitable, Callable
from concurrent.futures import Future, wait
from contextlib import suppress
from typing import Protocol, TypeVar

T = TypeVar("T")

# How often a thread that waits looks at flags and time limits.
TICK_SECONDS = 0.1


class Flag(Protocol):
    """A `threading.Event` or an `asyncio.Event`."""

    def is_set(self) -> bool: ...


def spawn(name: str, work: Callable[[], T]) -> Future[T]:
    """Runs work in a new thread. Unlike that of an executor, it does not keep the process alive if it hangs."""
    outcome: Future[T] = Future()
    outcome.set_running_or_notify_cancel()

    def run() -> None:
        try:
            outcome.set_result(work())
        except BaseException as error:
            outcome.set_exception(error)

    threading.Thread(name=f"penstock-{name}", target=contextvars.copy_context().run, args=(run,), daemon=True).start()
    return outcome


class Single:
    """Runs work in the background, unless the work that it has started before still runs. Thread-safe."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._lock = threading.Lock()
        # A forked child does not have the threads of its parent.
        self._by_process: dict[int, Future[object]] = {}

    def start(self, work: Callable[[], object]) -> None:
        with self._lock:
            last = self._by_process.get(os.getpid())
            if last is None or last.done():
                self._by_process = {os.getpid(): spawn(self._name, work)}


async def in_thread(name: str, work: Callable[[], T], cancelled: threading.Event) -> T:
    """Awaits work that blocks. If the task is cancelled, it sets the flag and lets the work end first."""
    outcome = asyncio.wrap_future(spawn(name, work))
    try:
        return await asyncio.shield(outcome)
    except asyncio.CancelledError:
        cancelled.set()
        await outcome
        raise


def _await_on(loop: asyncio.AbstractEventLoop, work: Awaitable[object], cancel: Flag) -> BaseException | None:
    """Blocks until the work has really ended on the loop of another thread, and returns what it has raised."""
    begun = threading.Event()
    ended: Future[BaseException | None] = Future()

    async def run() -> None:
        begun.set()
        try:
            await work
            ended.set_result(None)
        except BaseException as error:
            ended.set_result(error)

    task = asyncio.run_coroutine_threadsafe(run(), loop)
    while not wait([ended], TICK_SECONDS).done:
        if loop.is_closed() or (task.cancelled() and not begun.is_set()):
            return asyncio.CancelledError()
        if cancel.is_set() and begun.is_set():
            task.cancel()
    return ended.result()


class Loop:
    """The event loop for what handlers return to be awaited. Thread-safe.

    Without one of the application it starts its own, but only when it needs one, because under gevent all threads would
    see it. That loop has its own thread, so that a task which refuses to end does not hold the caller.
    """

    def __init__(self, given: asyncio.AbstractEventLoop | None = None) -> None:
        self._loop = given
        self._lock = threading.Lock()
        self._left: Future[None] = Future()

    def finish(self, work: Awaitable[object], cancel: Flag) -> None:
        """Blocks until the work has ended, and raises what it has raised. It gets a copy of the caller's context."""
        with self._lock:
            loop = self._loop = self._loop or contextvars.Context().run(self._start)
        if (error := _await_on(loop, work, cancel)) is not None:
            raise error

    def is_closed(self) -> bool:
        return self._loop is not None and self._loop.is_closed()

    def close(self) -> None:
        self._left.set_result(None)

    def _start(self) -> asyncio.AbstractEventLoop:
        loop: Future[asyncio.AbstractEventLoop] = Future()

        async def run() -> None:
            loop.set_result(asyncio.get_running_loop())
            await asyncio.wrap_future(self._left)

        thread = spawn("loop", lambda: asyncio.run(run()))
        while not wait([loop], TICK_SECONDS).done:
            if thread.done():
                thread.result()  # Raises why the loop has not started.
        return loop.result()


def has_running_loop() -> bool:
    with suppress(RuntimeError):
        return asyncio.get_running_loop().is_running()
    return False
