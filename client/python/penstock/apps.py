"""With "penstock" in INSTALLED_APPS, Django writes the trace and the user into each transaction that changes rows."""

from collections.abc import Callable
from contextvars import ContextVar
from functools import partial
from typing import Any

from asgiref.sync import iscoroutinefunction
from django.apps import AppConfig
from django.conf import settings
from django.db import connections
from django.db.backends.signals import connection_created
from django.utils.decorators import sync_and_async_middleware

from ._transactions import Link, Transaction

__all__ = ["PenstockConfig"]

_MIDDLEWARE = f"{__name__}._remember_request"
_request: ContextVar[object] = ContextVar("penstock_request", default=None)


class PenstockConfig(AppConfig):
    name = "penstock"

    def ready(self) -> None:
        # It comes first, so that the writes of other middleware have the user too.
        if _MIDDLEWARE not in settings.MIDDLEWARE:
            settings.MIDDLEWARE = [_MIDDLEWARE, *settings.MIDDLEWARE]
        connection_created.connect(_watch)
        for connection in connections.all(initialized_only=True):
            _watch(connection)


@sync_and_async_middleware
def _remember_request(get_response: Callable[[object], Any]) -> Callable[[object], object]:
    def respond(request: object) -> object:
        token = _request.set(request)
        try:
            return get_response(request)
        finally:
            _request.reset(token)

    async def respond_async(request: object) -> object:
        token = _request.set(request)
        try:
            return await get_response(request)
        finally:
            _request.reset(token)

    return respond_async if iscoroutinefunction(get_response) else respond


def _user() -> object:
    """Is asked only at a write, because loading the user takes queries, and a view can authenticate the user itself."""
    user: Any = getattr(_request.get(), "user", None)
    if not getattr(user, "is_authenticated", False):
        return None
    return user.get_username() if hasattr(user, "get_username") else user


def _watch(connection: Any, **_: object) -> None:
    if connection.vendor == "postgresql" and not any(isinstance(one, _Writer) for one in connection.execute_wrappers):
        # The application may be inside a block of execute_wrapper(), whose end removes the last wrapper.
        connection.execute_wrappers.insert(0, _Writer(connection))


class _Writer:
    """The execute wrapper of one connection."""

    def __init__(self, connection: Any) -> None:
        self._connection = connection
        self._transaction = Transaction(_user)
        # The next transaction may begin with a statement that passes no wrapper, such as COPY.
        connection.commit = partial(self._end, connection.commit)
        connection.rollback = partial(self._end, connection.rollback)

    def _end(self, end: Callable[[], None]) -> None:
        end()
        self._transaction.end()

    def __call__(self, execute: Callable[..., object], sql: Any, params: object, many: bool, call: object) -> object:
        driver = self._connection.connection
        # Django has its own errors for both.
        if driver is None or self._connection.needs_rollback:
            return execute(sql, params, many, call)
        link = Link(driver, lambda: driver.info.transaction_status == 0)
        with self._connection.wrap_database_errors:
            text = sql.as_string(driver) if hasattr(sql, "as_string") else str(sql)
            if (context := self._transaction.prepare(link, text, params)) is not None:
                with link.transaction(context):
                    return execute(sql, params, many, call)
        return execute(sql, params, many, call)
