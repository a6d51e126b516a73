"""Writes the trace and the user into the context of a transaction, for any framework."""

import json
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Any

from ._spans import current_trace
from ._statements import Effect, effect_of, savepoint_of

User = Callable[[], object]

# On a standby the function would fail, also before a procedure that only reads.
_EMIT = (
    "SELECT pg_logical_emit_message(true, 'penstock:context', {}::text)::text"
    " WHERE current_setting('transaction_read_only') = 'off'"
)
_is_finding_user = ContextVar("penstock_is_finding_user", default=False)


@dataclass(frozen=True)
class Link:
    """A connection of the DB-API. Statements go to it directly, so that tests which count queries see none of ours."""

    connection: Any
    is_idle: Callable[[], bool]
    """Whether Postgres has no open transaction."""
    placeholder: str = "%s"

    def send(self, sql: str, *parameters: str) -> None:
        with closing(self.connection.cursor()) as cursor:
            cursor.execute(sql, parameters)

    @contextmanager
    def transaction(self, context: str) -> Iterator[None]:
        """In autocommit a context would be a transaction of its own, so it needs one together with its statement."""
        try:
            self.send("BEGIN")
            self.emit(context)
            yield
            self.send("COMMIT")
        except BaseException:
            with suppress(Exception):
                self.send("ROLLBACK")
            raise

    def emit(self, context: str) -> None:
        self.send(_EMIT.format(self.placeholder), context)


@dataclass(frozen=True)
class _Written:
    """The context in force. It has no span, because an instrumented driver has another one for each statement."""

    trace_id: str | None = None
    user: str | None = None
    is_by_application: bool = False


class Transaction:
    """Follows the statements of one connection, and knows which context is in force. One thread at a time."""

    def __init__(self, user: User) -> None:
        self._user = user
        self._written = _Written()
        self._savepoints: list[tuple[str | None, _Written]] = []

    def end(self) -> None:
        self._written = _Written()
        self._savepoints.clear()

    def prepare(self, link: Link, sql: str, parameters: object) -> str | None:
        """Call it before each statement. If it returns a context, run the statement in `link.transaction` with it."""
        if link.is_idle():
            self.end()
        effect = effect_of(sql, parameters)
        if effect in (Effect.WRITE, Effect.CALL):
            return None if self._written.is_by_application else self._write(link, effect)
        if effect is Effect.OWN_CONTEXT:
            self._written = _Written(is_by_application=True)
        elif effect is not Effect.NONE:
            self._follow_savepoint(effect, savepoint_of(sql))
        return None

    def _write(self, link: Link, effect: Effect) -> str | None:
        members = current_trace() | self._user_member()
        wanted = _Written(
            members["traceparent"].split("-")[1] if "traceparent" in members else None, members.get("user")
        )
        if wanted == self._written:
            return None
        context = json.dumps(members) if members else ""
        if link.connection.autocommit and link.is_idle():
            return context if effect is Effect.WRITE else None
        link.emit(context)
        self._written = wanted
        return None

    def _user_member(self) -> dict[str, str]:
        # Loading the user can write too, for example to end a session.
        if _is_finding_user.get():
            return {}
        token = _is_finding_user.set(True)
        try:
            user = self._user()
            return {} if user is None or user == "" else {"user": str(user)}
        finally:
            _is_finding_user.reset(token)

    def _follow_savepoint(self, effect: Effect, name: str | None) -> None:
        if effect is Effect.SAVEPOINT:
            self._savepoints.append((name, self._written))
            return
        found = [index for index, (other, _) in enumerate(self._savepoints) if other == name]
        if effect is Effect.ROLLBACK:
            self._written = self._savepoints[found[-1]][1] if found else _Written()
        if found:
            del self._savepoints[found[-1] + (effect is Effect.ROLLBACK) :]
