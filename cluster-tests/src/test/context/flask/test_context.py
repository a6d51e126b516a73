"""Runs beside the tests of examples/flask, with their node."""

import asyncio
from collections.abc import Callable, Iterator

import pytest
from app import Purchase, app
from flask import g
from penstock.testing import ThrowawayNode
from sqlalchemy import Connection, create_engine, func, insert, make_url, select, text
from sqlalchemy.exc import DBAPIError, IntegrityError
from sqlalchemy.ext.asyncio import create_async_engine
from sqlalchemy.orm import Session

INSERT = insert(Purchase)
Work = Callable[[Connection], object]
Run = Callable[[Work], None]


@pytest.fixture(params=["psycopg", "psycopg2", "psycopg_async", "asyncpg"])
def as_ann(request: pytest.FixtureRequest, penstock_database_url: str) -> Iterator[Run]:
    url = make_url(penstock_database_url).set(drivername=f"postgresql+{request.param}", query={})

    def run(work: Work) -> None:
        engine = create_engine(url)
        with engine.connect() as connection:
            work(connection)
        engine.dispose()

    async def run_async(work: Work) -> None:
        engine = create_async_engine(url)
        async with engine.connect() as connection:
            await connection.run_sync(work)
        await engine.dispose()

    with app.app_context():
        g.user = "ann"
        yield (lambda work: asyncio.run(run_async(work))) if "async" in request.param else run


def users(node: ThrowawayNode) -> list[str | None]:
    return [message.event.metadata.get("context", {}).get("user") for message in node.drain("invoices", lambda _: None)]


def test_should_cover_each_kind_of_write_in_autocommit(penstock: ThrowawayNode, as_ann: Run) -> None:
    def work(connection: Connection) -> None:
        connection.execution_options(isolation_level="AUTOCOMMIT")
        last = connection.scalar(INSERT.returning(Purchase.id))
        with pytest.raises(IntegrityError):
            connection.execute(INSERT, {"id": last})
        connection.execute(INSERT, [{"id": -last}, {"id": -last - 1}])
        assert len(connection.execute(INSERT.returning(Purchase.id), [{"id": -last - 2}, {"id": -last - 3}]).all()) == 2
        connection.exec_driver_sql("insert into purchase default values", execution_options={"no_parameters": True})
        connection.execute(select(insert(Purchase).returning(Purchase.id).cte()))
        connection.execute(text("delete from purchase where id < 0"))

    as_ann(work)

    assert users(penstock) == ["ann"] * 7


def test_should_follow_transactions_savepoints_and_users(penstock: ThrowawayNode, as_ann: Run) -> None:
    def work(connection: Connection) -> None:
        with Session(connection) as session:
            for _ in range(2):
                with session.begin_nested() as savepoint:
                    session.execute(INSERT)
                    savepoint.rollback()
                session.add(Purchase())
                session.commit()
            for g.user in ("bob", None, "ann"):
                session.execute(INSERT)
            session.commit()
            session.execute(select(func.pg_logical_emit_message(True, "penstock:context", text('\'{"user": "eve"}\''))))
            session.execute(INSERT)
            session.commit()

    as_ann(work)

    assert users(penstock) == ["ann", "ann", "bob", None, "ann", "eve"]


def test_should_add_nothing_to_a_transaction_that_reads(as_ann: Run) -> None:
    def work(connection: Connection) -> None:
        connection.execute(select(Purchase))
        assert connection.scalar(select(func.pg_current_xact_id_if_assigned())) is None

    as_ann(work)


def test_should_let_sqlalchemy_notice_a_lost_connection(as_ann: Run) -> None:
    def work(connection: Connection) -> None:
        with connection.engine.connect() as other:
            other.execute(select(func.pg_terminate_backend(connection.scalar(select(func.pg_backend_pid())), 60_000)))
        with pytest.raises(DBAPIError) as failure:
            connection.execute(INSERT)
        assert failure.value.connection_invalidated

    as_ann(work)


def test_should_leave_another_database_alone() -> None:
    with app.app_context(), create_engine("sqlite://").begin() as connection:
        g.user = "ann"
        Purchase.__table__.create(connection)

        assert connection.execute(INSERT).rowcount == 1
