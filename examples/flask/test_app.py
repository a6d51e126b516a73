import asyncio
import os
import signal
import threading

from opentelemetry import trace
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter

from app import Invoice, app, db, job, write_invoice

spans = InMemorySpanExporter()
provider = TracerProvider()
provider.add_span_processor(SimpleSpanProcessor(spans))
trace.set_tracer_provider(provider)


def test_purchase_names_its_user(penstock):
    app.test_client().post("/purchases")

    [message] = penstock.drain("invoices", write_invoice, around=job)

    assert message.event.metadata["context"]["user"] == "ann"


def test_invoice_continues_the_trace(penstock, monkeypatch):
    def write_and_stop(message):
        os.kill(os.getpid(), signal.SIGTERM)
        write_invoice(message)

    monkeypatch.setattr("app.write_invoice", write_and_stop)
    spans.clear()
    app.test_client().post("/purchases")

    app.test_cli_runner().invoke(args="work", catch_exceptions=False)

    purchase, invoice = spans.get_finished_spans()
    assert (invoice.context.trace_id, invoice.parent.span_id) == (purchase.context.trace_id, purchase.context.span_id)


def test_invoice_from_asyncio(penstock):
    app.test_client().post("/purchases")

    async def handle(message):
        await asyncio.to_thread(write_invoice, message)

    [message] = asyncio.run(penstock.drain_async("invoices", handle, around=job))

    with app.app_context():
        assert db.session.get(Invoice, message.event.record["id"])


def test_worker_has_a_session_for_each_job(penstock, monkeypatch):
    sessions = set()
    all_running = threading.Barrier(5, action=lambda: os.kill(os.getpid(), signal.SIGTERM))

    def note_session(message):
        all_running.wait()
        sessions.add(db.session())

    monkeypatch.setattr("app.write_invoice", note_session)
    for _ in range(5):
        app.test_client().post("/purchases")

    app.test_cli_runner().invoke(args="work", catch_exceptions=False)

    assert len(sessions) == 5
