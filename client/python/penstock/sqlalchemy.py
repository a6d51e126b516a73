"""Has SQLAlchemy write the trace and the user into each transaction that changes rows."""

import inspect
from collections.abc import Callable
from typing import Any
from weakref import WeakKeyDictionary

from sqlalchemy import Engine, event

from ._transactions import Link, Transaction, User

__all__ = ["write_context"]

_transactions: WeakKeyDictionary[object, Transaction] = WeakKeyDictionary()
_user: User | None = None


def write_context(*, user: Callable[[], object] = lambda: None) -> None:
    """Applies to each engine for Postgres in this process, also to an async one. Another call replaces `user`.

    Args:
        user: Returns the name or the id of the current user, or None. It is called before each write.
    """
    global _user
    if not callable(user) or inspect.iscoroutinefunction(user):
        raise TypeError(f"expected as user a plain function that returns the current one, but got {user!r}")
    if _user is None:
        # Unlike before_cursor_execute, these events run where SQLAlchemy translates errors and notices a disconnect.
        event.listen(Engine, "do_execute", _execute)
        event.listen(Engine, "do_executemany", _execute_many)
        event.listen(Engine, "do_execute_no_params", _execute_without_parameters)
    _user = user


def _execute(cursor: object, sql: str, parameters: object, call: Any) -> bool:
    return _run(call, sql, parameters, lambda: call.dialect.do_execute(cursor, sql, parameters, call))


def _execute_many(cursor: object, sql: str, parameters: object, call: Any) -> bool:
    return _run(call, sql, parameters, lambda: call.dialect.do_executemany(cursor, sql, parameters, call))


def _execute_without_parameters(cursor: object, sql: str, call: Any) -> bool:
    return _run(call, sql, None, lambda: call.dialect.do_execute_no_params(cursor, sql, call))


def _run(call: Any, sql: str, parameters: object, execute: Callable[[], object]) -> bool:
    """Returns whether it has executed the statement, which SQLAlchemy does otherwise."""
    if _user is None or call is None or call.dialect.name != "postgresql":
        return False
    # Only the queries with which SQLAlchemy examines a new connection have no transaction.
    if (root := call.root_connection.get_transaction()) is None:
        return False
    if (transaction := _transactions.get(root)) is None:
        transaction = _transactions[root] = Transaction(_user)
    link = _link(call.dialect.driver, call.root_connection.connection)
    if (context := transaction.prepare(link, sql, parameters)) is None:
        return False
    with link.transaction(context):
        execute()
    return True


def _link(driver_name: str, pooled: Any) -> Link:
    driver = pooled.driver_connection
    if driver_name in ("psycopg", "psycopg2"):
        return Link(pooled.dbapi_connection, lambda: driver.info.transaction_status == 0)
    if driver_name == "asyncpg":
        return Link(pooled.dbapi_connection, lambda: not driver.is_in_transaction(), "$1")
    raise TypeError(
        f"write_context() expected the driver psycopg, psycopg2 or asyncpg, but an engine has {driver_name}"
    )
