"""Keeps the state of a consumer, and logs its faults and those of a reader."""

import logging
import threading
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from typing import Literal

from ._errors import PenstockError
from ._transport import OnRetry

LOG = logging.getLogger("penstock")
QUIET = timedelta(minutes=1)

Phase = Literal["starting", "running", "failing", "ended"]


@dataclass(frozen=True)
class ConsumerState:
    """What a consumer is doing. A handler that fails does not change it."""

    phase: Phase
    """`starting` until the first response, `running` or `failing` as its last request was, and finally `ended`."""
    since: datetime
    """When this phase began."""
    cause: BaseException | None = None
    """The last fault of a consumer that is failing, or what has ended it. It is None after a stop."""


OnState = Callable[[ConsumerState], object]


class QuietLog:
    """Logs the faults of a reader at most once a minute, because one election causes dozens."""

    def __init__(self) -> None:
        self._quiet_until = datetime.now(timezone.utc)

    def __call__(self, fault: PenstockError) -> None:
        if (now := datetime.now(timezone.utc)) >= self._quiet_until:
            self._quiet_until = now + QUIET
            LOG.warning("%s; trying again", fault)


class Health:
    """Logs a fault at most once a minute, the recovery from a logged fault, and an end by a fault. Thread-safe."""

    def __init__(
        self,
        group: str,
        on_retry: OnRetry | None,
        on_state: OnState,
        now: Callable[[], datetime] = lambda: datetime.now(timezone.utc),
    ) -> None:
        self._subject = f"the consumer of group '{group}'"
        self._on_retry = on_retry
        self._on_state = on_state
        self._now = now
        self._lock = threading.Lock()
        self._state = ConsumerState("starting", now())
        self._quiet_until = self._state.since
        self._has_warned = False
        on_state(self._state)

    def answered(self) -> None:
        with self._lock:
            if self._state.phase in ("running", "ended"):
                return
            if self._has_warned:
                # Without a configuration, logging would show the fault but hide a recovery of a lower level.
                LOG.warning("%s works again after %d s", self._subject, self._seconds_in_phase())
            self._has_warned = False
            self._enter("running", None)

    def failed(self, fault: PenstockError) -> None:
        with self._lock:
            if self._state.phase == "ended":
                return
            self._enter("failing", fault)
            if self._on_retry is None and self._now() >= self._quiet_until:
                duration = f" for {seconds} s" if (seconds := self._seconds_in_phase()) else ""
                LOG.warning("%s has failed%s and tries again: %s", self._subject, duration, fault)
                self._quiet_until = self._now() + QUIET
                self._has_warned = True
        if self._on_retry is not None:
            self._on_retry(fault)

    def ended(self, cause: BaseException | None) -> None:
        if isinstance(cause, Exception):
            # The text of what an observer raises may have the values of a row.
            text = cause if isinstance(cause, PenstockError) else type(cause).__name__
            LOG.error("%s has ended: %s", self._subject, text)
        with self._lock:
            self._enter("ended", cause)

    def _seconds_in_phase(self) -> int:
        return int((self._now() - self._state.since).total_seconds())

    def _enter(self, phase: Phase, cause: BaseException | None) -> None:
        self._state = ConsumerState(phase, self._state.since if phase == self._state.phase else self._now(), cause)
        self._on_state(self._state)
