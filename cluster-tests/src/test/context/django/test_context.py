"""Runs beside the tests of examples/django, with their node."""

import json
import threading
from collections.abc import Callable
from contextlib import suppress

import pytest
from asgiref.sync import async_to_sync
from django.contrib.auth.models import User
from django.db import IntegrityError, connection, transaction
from django.db.transaction import TransactionManagementError
from django.http import HttpRequest, HttpResponse
from django.test import AsyncClient, Client
from django.urls import path
from opentelemetry import trace
from opentelemetry.sdk.trace import ReadableSpan, TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator
from penstock import Message, Reject, RetryLater
from penstock.testing import ThrowawayNode
from psycopg.sql import SQL
from shop.models import Order

spans = InMemorySpanExporter()
provider = TracerProvider()
provider.add_span_processor(SimpleSpanProcessor(spans))
trace.set_tracer_provider(provider)
tracer = trace.get_tracer(__name__)

INSERT = "insert into shop_order (email, paid, created_at) values (%s, false, now())"
Work = Callable[[], object]
Request = Callable[[Work], object]


def view(request: HttpRequest) -> HttpResponse:
    request.META["work"]()
    return HttpResponse()


async def async_view(request: HttpRequest) -> HttpResponse:
    await Order.objects.acreate()
    return HttpResponse()


urlpatterns = [path("", view), path("async", async_view)]


@pytest.fixture
def as_ann(penstock: ThrowawayNode, client: Client) -> Request:
    client.force_login(User.objects.create(username="ann"))
    return lambda work: client.post("/", work=work)


def users(node: ThrowawayNode) -> list[str | None]:
    messages = node.drain("welcome", lambda _: None, require_commit=False)
    return [message.event.metadata.get("context", {}).get("user") for message in messages]


def sql(text: object, *parameters: object) -> None:
    with connection.cursor() as cursor:
        cursor.execute(text, parameters)


def by_hand(**members: object) -> None:
    sql("select pg_logical_emit_message(true, %s, %s::text)", "penstock:context", json.dumps(members))


def handled(node: ThrowawayNode, handler: Callable[[Message], object]) -> ReadableSpan:
    stop = threading.Event()

    async def handle(message: Message) -> None:
        stop.set()
        handler(message)

    node.client.consume("welcome", handle, stop=stop, on_error=lambda *_: None)
    return spans.get_finished_spans()[-1]


def test_should_show_the_request_and_the_handler_in_one_trace(penstock: ThrowawayNode, as_ann: Request) -> None:
    caller = {"traceparent": f"00-{'a' * 32}-{'b' * 16}-01", "tracestate": "shop=1"}
    with tracer.start_as_current_span("request", TraceContextTextMapPropagator().extract(caller)) as request:
        as_ann(Order.objects.create)
    seen = []

    span = handled(penstock, lambda message: seen.extend([message.event.id, trace.get_current_span().name]))

    assert (span.context.trace_id, span.parent.span_id) == (request.context.trace_id, request.context.span_id)
    assert (span.kind, span.context.trace_state["shop"]) == (trace.SpanKind.CONSUMER, "1")
    assert seen == [span.attributes["messaging.message.id"], "process welcome"]


@pytest.mark.parametrize("traceparent", [None, 7, "00-nonsense"])
def test_should_begin_a_trace_and_mark_a_failure(penstock: ThrowawayNode, traceparent: object) -> None:
    with transaction.atomic():
        by_hand(traceparent=traceparent)
        Order.objects.create()

    with tracer.start_as_current_span("worker", end_on_exit=False):
        span = handled(penstock, lambda _: 1 / 0)

    assert (span.parent, span.events[0].attributes["exception.type"]) == (None, "ZeroDivisionError")
    assert not span.status.is_ok


@pytest.mark.parametrize(("error", "is_ok"), [(RetryLater(60), True), (OSError(), True), (Reject("never"), False)])
def test_should_mark_no_failure_for_retry_later(penstock: ThrowawayNode, error: Exception, *, is_ok: bool) -> None:
    Order.objects.create()

    def handler(_: Message) -> None:
        raise error from RetryLater(60)

    span = handled(penstock, handler)

    assert (span.status.is_ok, not span.events) == (is_ok, is_ok)


def test_should_cover_each_kind_of_write_in_autocommit(penstock: ThrowawayNode, as_ann: Request) -> None:
    as_ann(Order.objects.create)
    as_ann(lambda: Order.objects.bulk_create([Order(), Order()]))
    as_ann(lambda: connection.cursor().executemany(INSERT, [["a"], ["b"]]))
    as_ann(lambda: sql(f"/* a comment */ with added as (/* another */ {INSERT} returning id) select * from added", "c"))
    as_ann(lambda: sql(SQL(INSERT), "d"))
    Order.objects.create()
    Client().post("/", work=Order.objects.create)

    assert users(penstock) == ["ann"] * 7 + [None, None]


def test_should_cover_an_async_view(penstock: ThrowawayNode, async_client: AsyncClient) -> None:
    async_client.force_login(User.objects.create(username="bob"))

    async_to_sync(async_client.post)("/async")

    assert users(penstock) == ["bob"]


def test_should_write_again_after_a_rollback_to_a_savepoint(penstock: ThrowawayNode, as_ann: Request) -> None:
    @transaction.atomic
    def work() -> None:
        with transaction.atomic():
            Order.objects.create()
            transaction.set_rollback(True)
        Order.objects.create()

    as_ann(work)

    assert users(penstock) == ["ann"]


def test_should_keep_a_context_of_the_application(penstock: ThrowawayNode, as_ann: Request) -> None:
    @transaction.atomic
    def work() -> None:
        by_hand(user="eve")
        with suppress(IntegrityError), transaction.atomic():
            Order.objects.create(email=None)
        Order.objects.create()

    as_ann(work)
    as_ann(Order.objects.create)

    assert users(penstock) == ["eve", "ann"]


def test_should_notice_a_transaction_that_the_driver_has_begun(penstock: ThrowawayNode, as_ann: Request) -> None:
    def work() -> None:
        with transaction.atomic():
            Order.objects.create()
        with transaction.atomic():
            connection.connection.execute("select 1")
            Order.objects.create()
        sql("begin")
        Order.objects.create()
        sql("rollback")

    as_ann(work)

    assert users(penstock) == ["ann", "ann"]


def test_should_leave_errors_as_they_are(penstock: ThrowawayNode, as_ann: Request) -> None:
    def work() -> None:
        with pytest.raises(IntegrityError):
            Order.objects.create(email=None)
        with pytest.raises(IntegrityError, match="foreign key"):  # Postgres finds this one only at the commit.
            User.groups.through.objects.create(user_id=-1, group_id=-1)
        with pytest.raises(TransactionManagementError), transaction.atomic():
            with suppress(IntegrityError):
                Order.objects.create(email=None)
            Order.objects.create()
        sql("do $$ begin commit; end $$")
        Order.objects.create()

    as_ann(work)

    assert users(penstock) == ["ann"]


def test_should_add_nothing_to_a_transaction_that_reads(as_ann: Request, django_assert_num_queries: Callable) -> None:
    @transaction.atomic
    def work() -> None:
        list(Order.objects.select_for_update())
        sql("with one as (select ') delete from x' from shop_order for update) select * from one")
        assert connection.connection.execute("select pg_current_xact_id_if_assigned()").fetchone() == (None,)

    # These are BEGIN, the two queries and COMMIT, so the user was not loaded.
    with tracer.start_as_current_span("request"), django_assert_num_queries(4):
        as_ann(work)
