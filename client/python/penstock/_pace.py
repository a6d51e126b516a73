"""Decides how many messages a consumer asks for, by the rules of the clients for Java and TypeScript."""

import math
from collections import deque
from collections.abc import Sequence

# A receive asks for the work of this time, which is ten round trips to a distant cluster.
WORK_SECONDS = 0.25
SAMPLES = 32
# The slowest of this many samples is left out, so that a rare slow message does not shrink the receives.
SAMPLES_PER_OUTLIER = 16
# Each handled message vouches for this many, because the first few say little about the rest.
GROWTH = 10

# One is not enough, because the receive of another consumer can be holding the withheld message for a moment.
ATTEMPTS = 3
# The other handlers are idle while a last delivery waits, so it is put off while one has run for this long.
LONG_JOB_SECONDS = 5
# In the last tenth of this time the consumer waits for long jobs too, because it may never be without one.
PUT_OFF_SECONDS = 300
# A receive that finds only withheld messages returns at once, so the next one follows after this time.
POLL_SECONDS = 0.25
# Further last deliveries are taken alone for this long. Then an ordinary receive finds out whether they need that.
SERIES_SECONDS = 1


class Pace:
    """Sizes receives by the time that the handlers have taken of late."""

    def __init__(self) -> None:
        self._samples: deque[float] = deque(maxlen=SAMPLES)
        self._count = 0

    def handled(self, seconds: float) -> None:
        self._samples.append(seconds)
        self._count += 1

    def capacity(self, handlers: int) -> int:
        """Returns how many messages these handlers can begin soon."""
        outliers = math.ceil(len(self._samples) / SAMPLES_PER_OUTLIER)
        kept = sorted(self._samples)[: max(1, len(self._samples) - outliers)]
        rounds = int(WORK_SECONDS * len(kept) / max(sum(kept), 1e-9))
        return min(handlers * rounds, GROWTH * self._count)


class LastDeliveries:
    """Has a last delivery handled alone if an earlier lease has run out, so that its crash takes no others with it.

    Ordinary receives ask the leader to withhold these. When it does, the consumer finishes its work, and
    then receives one message at a time.
    """

    def __init__(self, max_deliveries: int) -> None:
        self._max_deliveries = max_deliveries
        self._attempts = 0
        self._withheld_at = 0.0
        # Whether the last receive was made alone, and got a last delivery.
        self._took_last = False
        # These two are for receives that are not made alone.
        self.max_delivery_count = max_deliveries - 1 if max_deliveries > 1 else None
        self.next_poll = 0.0

    def is_last(self, delivery_count: int) -> bool:
        return 0 < self._max_deliveries <= delivery_count

    def is_alone(self, held: int, longest_job_seconds: float, now: float) -> bool:
        """Whether the next receive has to be made alone."""
        may_wait = (now - self._withheld_at) % PUT_OFF_SECONDS < PUT_OFF_SECONDS * 0.9
        is_put_off = longest_job_seconds >= LONG_JOB_SECONDS and may_wait
        stays_alone = self._took_last and (held > 0 or now - self._withheld_at < SERIES_SECONDS)
        return self._max_deliveries == 1 or stays_alone or (self._attempts > 0 and not is_put_off)

    def received(self, delivery_counts: Sequence[int], withheld: int, alone: bool, now: float) -> None:
        self._took_last = alone and any(map(self.is_last, delivery_counts))
        if withheld:
            self.next_poll = now if delivery_counts else now + POLL_SECONDS
            self._withheld_at = self._withheld_at if self._attempts else now
            self._attempts = ATTEMPTS
        elif alone:
            self._attempts = 0 if self._took_last else max(0, self._attempts - 1)
