"""Tells a node that has fallen silent from one that holds a long poll, by the rules of the other clients."""

import math
import ssl
import threading
from collections.abc import Callable
from concurrent.futures import Future
from http.client import HTTPException
from time import monotonic, sleep

from ._connections import Pool
from ._threads import Single

PROBE_PATH = "/health/live"
# A node is probed when a request has waited for this time, and nothing has come from the node.
QUIET_SECONDS = 0.3
# A probe has this time for each of its steps, or that of several round trips if that is longer.
MIN_ALLOWANCE_SECONDS = 0.35
ROUND_TRIPS = 4
MAX_ALLOWANCE_SECONDS = 5
# An alarm doubles the allowance, so that a slow node is served in the end. A response after this time undoes that.
DOUBLED_SECONDS = 10


class Watch:
    """Has the connections to one node, and probes it while requests wait for it. Thread-safe."""

    def __init__(
        self,
        url: str,
        tls: ssl.SSLContext | None,
        on_silence: Callable[[], object],
        now: Callable[[], float] = monotonic,
        pause: Callable[[float], object] = sleep,
    ) -> None:
        self.pool = Pool(url, tls, self._heard)
        self.alarm: Future[None] = Future()
        """It is completed and replaced when the node has missed two probes in a row."""
        self._on_silence = on_silence
        self._now = now
        self._pause = pause
        self._prober = Single("probe")
        self._lock = threading.Lock()
        self._heard_at = -math.inf
        self._round_trip: float | None = None
        self._least_allowance = MIN_ALLOWANCE_SECONDS
        self._alarmed_at = -math.inf

    def waits(self, since: float) -> None:
        """A request calls this again and again while it waits."""
        if self._now() - max(since, self._heard_at) >= QUIET_SECONDS:
            self._prober.start(self._check)

    def responded(self, seconds: float, is_probe: bool = False) -> None:
        with self._lock:
            if self._round_trip is None or seconds < self._round_trip:
                self._round_trip = seconds
            elif is_probe:  # Other requests can be slow because of what they ask for.
                self._round_trip += (seconds - self._round_trip) / 4
            if self._now() - self._alarmed_at > DOUBLED_SECONDS:
                self._least_allowance = MIN_ALLOWANCE_SECONDS

    def _heard(self) -> None:
        self._heard_at = self._now()

    def _allowance(self) -> float:
        return min(MAX_ALLOWANCE_SECONDS, max(self._least_allowance, ROUND_TRIPS * (self._round_trip or 0)))

    def _check(self) -> None:
        begun_at = self._now()

        def is_settled() -> bool:
            return self._heard_at >= begun_at or self.pool.is_closed

        self._probe()
        if is_settled():
            return
        # The second probe gets a new connection, and some time if the first one has failed at once.
        self.pool.clear()
        self._pause(max(0, begun_at + MIN_ALLOWANCE_SECONDS - self._now()))
        self._probe()
        if is_settled():
            return
        with self._lock:
            self._least_allowance = 2 * self._allowance()
            self._round_trip = None
            self._alarmed_at = self._now()
        self.pool.clear()
        self._on_silence()
        alarm, self.alarm = self.alarm, Future()
        alarm.set_result(None)

    def _probe(self) -> None:
        """Only the socket times a probe, because the system receives also while this process or thread cannot run."""
        allowance = self._allowance()
        connection = self.pool.take()
        try:
            connection.open(allowance)
            reply = connection.exchange(PROBE_PATH, None, {}, allowance)
        except (OSError, HTTPException, ValueError) as fault:
            # With TLS, the time that this thread waits for the interpreter counts towards the timeout.
            if isinstance(fault, TimeoutError) and connection.has_unread_bytes():
                self._heard()
            connection.close()
        else:
            self.responded(reply.seconds, is_probe=True)
            self.pool.keep(connection)
