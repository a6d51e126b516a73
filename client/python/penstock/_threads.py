"""Joins threads, event loops and the signals of the process."""

import asyncio
import contextvars
import signal
import threading
from collections.abc import Awaitable, Callable, Iterator
from concurrent.futures import Future, wait
from contextlib import contextmanager, suppress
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


async def in_thread(name: str, work: Callable[[], T], cancelled: threading.Event) -> T:
    """Awaits work that blocks. If the task is cancelled, it sets the flag and lets the work end first."""
    outcome = asyncio.wrap_future(spawn(name, work))
    try:
        return await asyncio.shield(outcome)
    except asyncio.CancelledError:
        cancelled.set()
        await outcome
        raise


def await_on(loop: asyncio.AbstractEventLoop, work: Awaitable[object], cancel: Flag) -> BaseException | None:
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


@contextmanager
def own_loop() -> Iterator[asyncio.AbstractEventLoop]:
    """Runs an event loop in another thread, so that a task which refuses to end does not hold the caller."""
    loop: Future[asyncio.AbstractEventLoop] = Future()
    left: Future[None] = Future()

    async def run() -> None:
        loop.set_result(asyncio.get_running_loop())
        await asyncio.wrap_future(left)

    thread = spawn("loop", lambda: asyncio.run(run()))
    try:
        while not wait([loop], TICK_SECONDS).done:
            if thread.done():
                thread.result()  # Raises why the loop has not started.
        yield loop.result()
    finally:
        left.set_result(None)


def has_running_loop() -> bool:
    with suppress(RuntimeError):
        return asyncio.get_running_loop().is_running()
    return False


@contextmanager
def stop_signals() -> Iterator[Flag]:
    """Yields a flag that the first SIGINT or SIGTERM sets. Only the main thread can handle signals."""
    stop = threading.Event()
    is_main = threading.current_thread() is threading.main_thread()
    previous = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM) if is_main}

    def end(*_: object) -> None:
        for number, handler in previous.items():
            signal.signal(number, handler or signal.SIG_DFL)
        stop.set()

    for number in previous:
        signal.signal(number, end)
    try:
        yield stop
    finally:
        end()
