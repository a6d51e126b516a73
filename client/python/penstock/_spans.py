"""Joins traces of OpenTelemetry. It never imports that package first, so an application without it pays nothing."""

import sys
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from importlib import import_module
from typing import Any

from ._calls import Wrapped
from ._events import Message
from ._verdicts import RetryLater, verdict_in

_API = "opentelemetry.trace"


def current_trace() -> dict[str, str]:
    """Returns the `traceparent` and `tracestate` of the current span, or nothing."""
    members: dict[str, str] = {}
    if _API in sys.modules:
        _w3c().inject(members)
    return members


def traced(group: str, wrapped: Wrapped) -> Wrapped:
    """Returns its argument unless the application has set a tracer provider."""
    trace = sys.modules.get(_API)
    if trace is None or isinstance(trace.get_tracer_provider(), trace.ProxyTracerProvider | trace.NoOpTracerProvider):
        return wrapped
    return _Traced(wrapped.handler, wrapped.around, group, trace.get_tracer("penstock"), trace.SpanKind.CONSUMER)


@dataclass(frozen=True)
class _Traced(Wrapped):
    """The span includes the wrapper, because a failure of the wrapper also fails the delivery."""

    group: str
    tracer: Any
    kind: object

    def call(self, message: Message, finish: Callable[[Awaitable[object]], object]) -> None:
        event = message.event.json
        context = _member(_member(event, "metadata"), "context")
        # Every role of the database can write any JSON there.
        carrier = {name: text for name in ("traceparent", "tracestate") if type(text := _member(context, name)) is str}
        attributes = {
            "messaging.system": "penstock",
            "messaging.operation.type": "process",
            "messaging.operation.name": "process",
            "messaging.destination.name": self.group,
        }
        # The `id` of a bare row is one of its values, which do not belong in a trace.
        if isinstance(event, dict) and {"id", "offset", "metadata"} <= event.keys():
            attributes["messaging.message.id"] = message.event.id
        with self.tracer.start_as_current_span(f"process {self.group}", _w3c().extract(carrier), self.kind, attributes):
            try:
                super().call(message, finish)
            except Exception as error:
                if not isinstance(verdict_in(error), RetryLater):
                    raise
                postponed = error
            else:
                return
        # Within the span it would count as a failure.
        raise postponed


def _member(json: object, name: str) -> object:
    return json.get(name) if isinstance(json, dict) else None


def _w3c() -> Any:
    """The application's own propagator may use other names, or add baggage, which every reader would get."""
    return import_module(f"{_API}.propagation.tracecontext").TraceContextTextMapPropagator()
