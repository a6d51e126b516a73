"""Calls a handler once, inside the wrapper of the application."""

import inspect
from collections.abc import Awaitable, Callable, Iterator
from contextlib import AbstractAsyncContextManager, AbstractContextManager, AsyncExitStack, contextmanager, nullcontext
from dataclasses import dataclass

from ._events import Message

Handler = Callable[[Message], object]
Scope = AbstractContextManager[object] | AbstractAsyncContextManager[object]
Around = Callable[[Message], Scope]


@dataclass(frozen=True)
class Wrapped:
    """A handler and its wrapper. A call succeeds only if both do, so a wrapper cannot hide a failure."""

    handler: Handler
    around: Around | None

    def __post_init__(self) -> None:
        _check(self.handler, "the handler", "a function without yield")
        if self.around is not None:
            _check(self.around, "around", "a function that returns a context manager, such as one with @contextmanager")

    def call(self, message: Message, finish: Callable[[Awaitable[object]], object]) -> None:
        """Runs in this thread what it can. `finish` blocks until the rest has run on an event loop."""
        if self.around is None:
            self._call_handler(message, finish)
        elif isinstance(scope := self._scope(message), AbstractContextManager):
            with _unsuppressed() as noted, scope, noted:
                self._call_handler(message, finish)
        else:
            finish(self._call_in(scope, message))

    def _call_handler(self, message: Message, finish: Callable[[Awaitable[object]], object]) -> None:
        if (result := self.handler(message)) is not None and inspect.isawaitable(result):
            finish(result)

    async def call_async(self, message: Message) -> None:
        await self._call_in(self._scope(message), message)

    async def _call_in(self, scope: Scope, message: Message) -> None:
        with _unsuppressed() as noted:
            async with AsyncExitStack() as stack:
                if isinstance(scope, AbstractContextManager):
                    stack.enter_context(scope)
                else:
                    await stack.enter_async_context(scope)
                with noted:
                    if inspect.isawaitable(result := self.handler(message)):
                        await result

    def _scope(self, message: Message) -> Scope:
        scope = nullcontext() if self.around is None else self.around(message)
        if not isinstance(scope, AbstractContextManager | AbstractAsyncContextManager):
            raise TypeError(f"expected a context manager from around, but got a {type(scope).__name__}")
        return scope


class _Noted:
    error: BaseException | None = None

    def __enter__(self) -> None:
        pass

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        self.error = error


@contextmanager
def _unsuppressed() -> Iterator[_Noted]:
    """Raises the exception that has left the inner block, if a block between the two has suppressed it."""
    noted = _Noted()
    yield noted
    if noted.error is not None:
        raise noted.error


def _check(function: Callable[[Message], object], role: str, expected: str) -> None:
    # A call of a generator function does nothing, so its messages would be acknowledged without their work.
    if not callable(function) or inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
        raise TypeError(f"expected as {role} {expected}, but got {function!r}")
    try:
        inspect.signature(function, follow_wrapped=False).bind(None)
    except TypeError as error:
        raise TypeError(f"expected as {role} a function that takes one argument, the message: {error}") from None
    except ValueError:  # Some built-in functions have no signature.
        pass
