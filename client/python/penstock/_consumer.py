import math
import threading
from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import dataclass, replace
from functools import partial
from time import monotonic
from typing import Any, TypeVar
from urllib.parse import quote

from ._calls import Wrapped
from ._contexts import Contexts
from ._errors import PenstockError, unexpected_answer
from ._events import Message
from ._health import Health
from ._leases import EXTEND, VERDICTS, Lease, Leases, Limits, Report, Wanted
from ._threads import TICK_SECONDS, Loop, spawn
from ._transport import AbandonedError, Attempt, Call, Transport

# How long a receive waits for a message.
WAIT_SECONDS = 20
# The wait while messages are held. A stop awaits the response, because what it releases can go to that very receive.
BUSY_WAIT_SECONDS = 1
# A stop does not abandon a younger receive, because its response is probably in flight.
YOUNG_SECONDS = 1
# How long a stop tries to fetch the messages of a receive that it has abandoned. This is enough to leave a silent node.
FETCH_SECONDS = 2
# How long a consumer that stops tries to reach the cluster. What it could not report comes again after its lease.
CLOSE_SECONDS = 5

T = TypeVar("T")
OnError = Callable[[BaseException, Message], object]


@dataclass(frozen=True)
class Work:
    """What the application gives to a consumer."""

    handler: Wrapped
    limits: Limits
    on_error: OnError
    loop: Loop
    is_stopped: Callable[[], bool]
    health: Health


def consume(transport: Transport, group: str, work: Work) -> None:
    try:
        _consume(transport, group, work)
    except BaseException as cause:
        work.health.ended(cause)
        raise
    work.health.ended(None)


def _consume(transport: Transport, group: str, work: Work) -> None:
    path = f"/v1/groups/{quote(group, safe='')}"
    with closing(transport):
        try:
            response = transport.send(Call(path, work.is_stopped))
        except AbandonedError:
            return
        if not (isinstance(response.json, dict) and "visibility_timeout" in response.json):
            raise unexpected_answer(response.url, 200, "JSON that describes no group")
        work.health.answered()
        Consumer(transport, path, Leases(response.json, work.limits), work).run()


class Consumer:
    """Does what `Leases` decides, which it asks under one lock.

    One thread receives, one reports, and one for each handler calls it or waits for its task. The caller's thread
    applies the time limits. So leases are extended even while a handler blocks its event loop.
    """

    def __init__(self, transport: Transport, path: str, leases: Leases, work: Work) -> None:
        self._transport = transport
        self._path = path
        self._leases = leases
        self._work = work
        self._contexts = Contexts(work.limits, has_wrapper=work.handler.around is not None)
        self._lock = threading.RLock()
        # Handlers have a condition of their own, so that a message does not wake all of them.
        self._may_begin = threading.Condition(self._lock)
        self._may_send = threading.Condition(self._lock)
        self._closed = threading.Event()
        self._has_stopped = False
        self._is_receiving = True
        # The number of failures for which on_error has not returned yet.
        self._untold = 0
        self._faults: list[BaseException] = []

    def run(self) -> None:
        try:
            for _ in range(self._work.limits.concurrency):
                self._start("handler", self._handle_all)
            self._start("reports", self._report_all)
            self._start("receives", self._receive_all)
            self._watch(lambda: self._is_stopping() and not self._leases.running)
            deadline = monotonic() + CLOSE_SECONDS
            self._watch(
                lambda: not (self._is_receiving or self._leases.held or self._untold) or monotonic() >= deadline
            )
        finally:
            with self._lock:
                self._has_stopped = True
                self._closed.set()
                self._may_begin.notify_all()
                self._may_send.notify_all()
        if self._faults:
            raise self._faults[0]

    def _is_stopping(self) -> bool:
        if self._faults or self._work.is_stopped() or self._work.loop.is_closed():
            self._has_stopped = True
        return self._has_stopped

    def _start(self, name: str, step: Callable[[], object]) -> None:
        spawn(name, partial(self._stop_at_fault, step))

    def _stop_at_fault(self, step: Callable[[], object]) -> None:
        try:
            step()
        except AbandonedError:
            pass
        except BaseException as fault:
            self._faults.append(fault)

    def _watch(self, is_done: Callable[[], bool]) -> None:
        while True:
            with self._lock:
                for given_up in self._leases.tick(self._is_stopping(), monotonic()):
                    self._untold += 1
                    self._start("handler", partial(self._replace_handler, *given_up))
                if is_done():
                    return
                self._may_send.notify_all()
            self._closed.wait(min(TICK_SECONDS, self._leases.lease_seconds / 10))

    def _next(self, change: threading.Condition, take: Callable[[float], T | None], is_over: Callable[[], bool]) -> T:
        """Waits until there is something to take."""
        with self._lock:
            while not is_over():
                if taken := take(monotonic()):
                    return taken
                change.wait()
        raise AbandonedError

    def _receive_all(self) -> None:
        try:
            while True:
                self._receive(self._next(self._may_send, self._leases.wanted, self._is_stopping))
        finally:
            self._is_receiving = False

    def _receive(self, wanted: Wanted) -> None:
        is_busy = self._leases.held > 0
        wait = BUSY_WAIT_SECONDS if is_busy else WAIT_SECONDS
        awaited_until = math.inf if is_busy else monotonic() + YOUNG_SECONDS
        body = _given(
            {
                "max": wanted.max,
                "max_delivery_count": wanted.max_delivery_count,
                "withhold_only_expired": wanted.max_delivery_count is not None,
                "visibility_timeout": self._leases.lease_seconds,
                "wait": wait,
            }
        )

        def is_over() -> bool:
            return self._closed.is_set() or (self._is_stopping() and monotonic() >= awaited_until)

        # After a fault a receive does not wait for messages, so that the recovery shows at once.
        call = Call(f"{self._path}/receive", is_over, body, wait, body | {"wait": 0}, Attempt())
        try:
            response = self._send(call)
        except AbandonedError:
            response = self._fetch(call)
        with self._lock:
            self._leases.received(wanted, response, monotonic())
            self._may_begin.notify()

    def _fetch(self, abandoned: Call) -> Any:
        """Repeats a receive, so that the stop can release what the leader may have leased to it."""
        until = monotonic() + FETCH_SECONDS

        def is_over() -> bool:
            return self._closed.is_set() or monotonic() >= until

        if abandoned.attempt and abandoned.attempt.number:
            with suppress(PenstockError):
                return self._send(replace(abandoned, is_over=is_over, body=abandoned.repeated_body))
        raise AbandonedError

    def _handle_all(self) -> None:
        while True:
            with self._lock:
                lease = self._next(self._may_begin, self._leases.begin, self._is_stopping)
                # Each handler that finds a message wakes the next one.
                self._may_begin.notify()
                self._may_send.notify_all()
            error = self._call(lease.message)
            with self._lock:
                if lease not in self._leases.running:
                    return  # This handler was given up.
                failure = self._leases.end(lease, error, monotonic())
                self._untold += failure is not None
                self._may_send.notify_all()
            if failure is not None:
                self._tell(failure, lease.message)

    def _replace_handler(self, failure: BaseException, message: Message) -> None:
        self._tell(failure, message)
        self._handle_all()

    def _tell(self, failure: BaseException, message: Message) -> None:
        self._stop_at_fault(partial(self._work.on_error, failure, message))
        with self._lock:
            self._untold -= 1

    def _call(self, message: Message) -> BaseException | None:
        work = self._work
        try:
            self._contexts.run(work.handler.call, message, lambda rest: work.loop.finish(rest, message.signal))
        except BaseException as error:
            if isinstance(error, SystemExit | KeyboardInterrupt):
                self._faults.append(error)
            return error
        return None

    def _report_all(self) -> None:
        while True:
            reports = self._next(self._may_send, self._leases.take_reports, self._closed.is_set)
            for request in [spawn("report", partial(self._report, *report)) for report in reports.items()]:
                request.result()

    def _report(self, report: Report, leases: list[Lease]) -> None:
        sent_at = monotonic()
        try:
            results = self._settle(report, [lease.message.receipt for lease in leases])
        except PenstockError as fault:
            self._faults.append(fault)
            results = [False] * len(leases)
        with self._lock:
            self._leases.reported(report, leases, results, sent_at)
            self._may_begin.notify()
            self._may_send.notify_all()

    def _settle(self, report: Report, receipts: list[str]) -> list[bool]:
        body = report.body(receipts) | ({"visibility_timeout": self._leases.lease_seconds} if report == EXTEND else {})
        try:
            response = self._send(Call(f"{self._path}/{report.verb}", self._closed.is_set, body))
        except PenstockError:
            if report.verb not in VERDICTS:
                raise
            # A group without dead letters refuses a rejection. The message must still keep its reason.
            return self._settle(report._replace(verb="nack"), receipts)
        return [result["ok"] for result in response["results"]]

    def _send(self, call: Call) -> Any:
        response = self._transport.send(call)
        self._work.health.answered()
        return response.json


def _given(body: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in body.items() if value is not None}
