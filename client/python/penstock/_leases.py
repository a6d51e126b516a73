"""All decisions of a consumer. This module does no IO, reads no clock and takes no lock."""

import math
from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto
from itertools import chain
from typing import Any, NamedTuple

from ._events import Message, message_of
from ._pace import LastDeliveries, Pace
from ._verdicts import Reject, RetryLater, verdict_in

# A node gives no more messages to one receive.
MAX_BATCH = 1_000
# The other clients have the same limit.
MAX_TIMEOUT_SECONDS = 24 * 86_400
# With a batch more, all receipts still fit into one request.
MAX_HELD = 3_000
# Each failure can need a request of its own, so handlers wait while more than this are unreported.
MAX_UNREPORTED = 32
# The cluster stores no more of an error.
MAX_ERROR_CHARACTERS = 1_024
MAX_REDELIVERY_SECONDS = 300
# This is for a group whose visibility timeout is 0.
DEFAULT_LEASE_SECONDS = 30
# A message that no handler has begun by then goes to other consumers.
BEGIN_SECONDS = 1
# A handler that has run for this long is not expected to be free soon.
STALLED_SECONDS = 1
# Container runtimes end a process 10 seconds after they have asked it to stop, or later.
FINISH_SECONDS = 8
# A handler has this time to end after its signal.
GRACE_SECONDS = 1


@dataclass(frozen=True)
class Limits:
    concurrency: int
    batch: int
    timeout_seconds: float | None

    def __post_init__(self) -> None:
        for name, value in (("concurrency", self.concurrency), ("batch", self.batch)):
            if not (isinstance(value, int) and 1 <= value <= MAX_BATCH):
                raise ValueError(f"expected a {name} of 1 to {MAX_BATCH}, but got {value!r}")
        timeout = self.timeout_seconds
        if timeout is not None and not (isinstance(timeout, int | float) and 0 <= timeout <= MAX_TIMEOUT_SECONDS):
            raise ValueError(f"expected a timeout_seconds of 0 to {MAX_TIMEOUT_SECONDS}, but got {timeout!r}")


class Cutoff(Enum):
    """Why a handler has to end."""

    TIMEOUT = auto()
    STOP = auto()


@dataclass(eq=False, slots=True)
class Lease:
    message: Message
    received_at: float
    certain_until: float
    """The lease does not run out before this time."""
    successor: "Lease | None" = None
    """The next message of its lane, which may begin only when this one has succeeded."""
    begun_at: float = math.inf
    cutoff: Cutoff | None = None
    give_up_at: float = math.inf
    is_signalled: bool = False

    def signal(self) -> None:
        """Tells the handler to end."""
        self.is_signalled = True
        self.message.signal.set()


@dataclass(frozen=True)
class Wanted:
    """What a receive asks for."""

    max: int
    max_delivery_count: int | None
    alone: bool


class Report(NamedTuple):
    """A request about leases, without its receipts. Each message looks one up, and a tuple is quick to hash."""

    verb: str
    delay_seconds: int | None = None
    error: str | None = None

    def body(self, receipts: list[str]) -> dict[str, Any]:
        # A rejection has a delay only for the nack that takes its place if the cluster refuses it.
        delay = None if self.verb == "reject" else self.delay_seconds
        members = {"receipts": receipts, "delay": delay, "error": self.error}
        return {name: value for name, value in members.items() if value is not None}


ACK, RELEASE, EXTEND = Report("ack"), Report("release"), Report("extend")
VERDICTS = ("reject", "retry-later")


class Leases:
    """Knows each message of a consumer while it waits for a handler, while that runs, and until it is reported."""

    def __init__(self, group: dict[str, Any], limits: Limits) -> None:
        timeout = group["visibility_timeout"]
        seconds = float(timeout.rstrip("ms")) / (1_000 if timeout.endswith("ms") else 1)
        self.lease_seconds = seconds or DEFAULT_LEASE_SECONDS
        self.running: set[Lease] = set()
        self.held = 0
        self._limits = limits
        self._is_ordered = group.get("ordering") == "key"
        self._last = LastDeliveries(group.get("max_deliveries") or 0)
        self._pace = Pace()
        # The first message of each lane that no handler works on.
        self._ready: deque[Lease] = deque()
        self._reports: dict[Report, list[Lease]] = {}
        self._unreported_failures = 0
        self._next_extension = 0.0
        self._stopped_at: float | None = None

    def wanted(self, now: float) -> Wanted | None:
        """Returns the next receive, if it is time for one. Only one is in flight at a time."""
        free = self._limits.concurrency - len(self.running)
        if self._ready or not free or self.held > MAX_HELD:
            return None
        ages = [now - lease.begun_at for lease in self.running]
        if self._last.is_alone(self.held, max(ages, default=0), now):
            return None if self.held else Wanted(1, None, alone=True)
        if now < self._last.next_poll:
            return None
        capacity = self._pace.capacity(free + sum(age < STALLED_SECONDS for age in ages))
        size = min(self._limits.batch, max(free, capacity))
        return Wanted(size, self._last.max_delivery_count, alone=False)

    def received(self, wanted: Wanted, response: dict[str, Any], now: float) -> None:
        messages = [message_of(leased) for leased in response["messages"]]
        counts = [message.delivery_count for message in messages]
        self._last.received(counts, response.get("withheld", 0), wanted.alone, now)
        if not self.held:
            self._next_extension = now + self.lease_seconds / 3
        self.held += len(messages)
        # A response has no lanes if it begins with a dead letter of an unordered group.
        lanes = response.get("lanes", [0] * len(messages)) if self._is_ordered else range(len(messages))
        ends: dict[int, Lease] = {}
        for lane, message in zip(lanes, messages, strict=True):
            # A node sends no message that has less than half of its lease left.
            lease = Lease(message, now, now + self.lease_seconds / 2)
            if lane in ends:
                ends[lane].successor = lease
            else:
                self._ready.append(lease)
            ends[lane] = lease

    def begin(self, now: float) -> Lease | None:
        """Takes a message for a free handler."""
        while self._ready and self._unreported_failures <= MAX_UNREPORTED:
            lease = self._ready.popleft()
            if lease.is_signalled or (self._is_ordered and now >= lease.certain_until):
                self._release(lease)
            else:
                lease.begun_at = now
                self.running.add(lease)
                return lease
        return None

    def end(self, lease: Lease, error: BaseException | None, now: float) -> BaseException | None:
        """Takes the outcome of a handler. Returns the error with which the delivery fails, if it does."""
        self.running.remove(lease)
        self._pace.handled(now - lease.begun_at)
        if lease.cutoff is Cutoff.TIMEOUT:
            millis = round((self._limits.timeout_seconds or 0) * 1_000)
            error = TimeoutError(f"the handler took longer than its timeout of {millis} ms")
        elif lease.is_signalled:
            # A handler that was told to end may return without having done its work.
            self._release(lease)
            return None
        if error is None:
            self._report(ACK, lease)
            if lease.successor:
                self._ready.appendleft(lease.successor)
            return None
        self._release(lease.successor)
        report = report_of(error, lease.message)
        self._report(report, lease)
        self._unreported_failures += 1
        return None if report.verb == "retry-later" else error

    def tick(self, is_stopping: bool, now: float) -> list[tuple[BaseException, Message]]:
        """Applies the time limits. Returns the failures of handlers that ignore their timeout, and are given up."""
        if is_stopping and self._stopped_at is None:
            self._stopped_at = now
        self._release_waiting(math.inf if is_stopping else now - BEGIN_SECONDS)
        failures = []
        for lease in list(self.running):
            if lease.cutoff is None:
                self._signal_if_late(lease, now)
            elif now >= lease.give_up_at and lease.cutoff is Cutoff.STOP:
                # Its lease is left to run out, because the handler may still be working.
                self.running.remove(lease)
                self.held -= 1
            elif now >= lease.give_up_at and (error := self.end(lease, None, now)):
                failures.append((error, lease.message))
        return failures

    def take_reports(self, now: float) -> dict[Report, list[Lease]]:
        """Returns the requests that are due. Ask again only when all are `reported`.

        That keeps the acknowledgements of a row in order, and no extension can overtake a failure and undo it.
        """
        if now >= self._next_extension:
            # Three times within a lease, so that one attempt may fail.
            self._next_extension = now + self.lease_seconds / 3
            # If the lease of a handled change ended before those of its successors, it would come again after them.
            handled = self._reports.get(ACK, [])
            for lease in chain(handled, *map(_lane, (*self.running, *self._ready))):
                self._report(EXTEND, lease)
        reports, self._reports = self._reports, {}
        return reports

    def reported(self, report: Report, leases: Sequence[Lease], results: Sequence[bool], sent_at: float) -> None:
        if report != EXTEND:
            self.held -= len(leases)
            self._unreported_failures -= 0 if report.error is None else len(leases)
            return
        for lease, is_ok in zip(leases, results, strict=True):
            if is_ok:
                lease.certain_until = sent_at + self.lease_seconds
            elif lease in self.running or lease.begun_at == math.inf:
                lease.signal()

    def _signal_if_late(self, lease: Lease, now: float) -> None:
        if self._stopped_at is not None and now - self._stopped_at >= FINISH_SECONDS:
            lease.cutoff = Cutoff.STOP
        elif now - lease.begun_at >= (self._limits.timeout_seconds or math.inf):
            lease.cutoff = Cutoff.TIMEOUT
        if lease.cutoff:
            lease.give_up_at = now + GRACE_SECONDS
            lease.signal()

    def _release_waiting(self, since: float) -> None:
        for lease in [lease for lease in self._ready if lease.received_at <= since]:
            self._ready.remove(lease)
            self._release(lease)
        for lease in self.running:
            if lease.received_at <= since:
                self._release(lease.successor)
                lease.successor = None

    def _release(self, first: Lease | None) -> None:
        for lease in _lane(first):
            self._report(RELEASE, lease)

    def _report(self, report: Report, lease: Lease) -> None:
        self._reports.setdefault(report, []).append(lease)


def _lane(lease: Lease | None) -> list[Lease]:
    lane = []
    while lease:
        lane.append(lease)
        lease = lease.successor
    return lane


def report_of(error: BaseException, message: Message) -> Report:
    """Returns the request for a delivery whose handler has raised this."""
    verdict = verdict_in(error)
    if isinstance(verdict, RetryLater):
        return Report("retry-later", verdict.delay_seconds, _described(verdict))
    delay = min(MAX_REDELIVERY_SECONDS, 2 ** min(message.delivery_count - 1, 9))
    return Report("nack", delay, _described(error)) if verdict is None else Report("reject", delay, _described(verdict))


def _described(error: BaseException) -> str:
    try:
        reason = str(error) if isinstance(error, Reject | RetryLater) else ""
        text = reason or f"{type(error).__name__}: {error}".removesuffix(": ")
    except Exception:  # Its __str__ is the application's code.
        text = type(error).__name__
    # Names of files can have surrogates, which UTF-8 lacks.
    return text[:MAX_ERROR_CHARACTERS].encode(errors="replace").decode()
