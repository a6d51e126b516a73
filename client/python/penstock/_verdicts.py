"""The errors with which a handler says what becomes of its message."""

import math
import sys
from datetime import timedelta

# Without this, a handler that is always told to wait no time would be called as fast as the cluster can deliver.
MIN_DELAY_SECONDS = 1
# The cluster takes no longer delay.
MAX_DELAY_SECONDS = 12 * 3_600


class Reject(Exception):  # noqa: N818 - it has the same name in all clients
    """Raise it in a handler to make the message a dead letter at once. The reason becomes its last error."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)


class RetryLater(Exception):  # noqa: N818
    """Raise it in a handler to get the message again after a time. This delivery does not count."""

    def __init__(self, delay_seconds: float | timedelta, reason: str = "") -> None:
        """The delay is rounded up to whole seconds, and kept between a second and 12 hours."""
        seconds = delay_seconds.total_seconds() if isinstance(delay_seconds, timedelta) else delay_seconds
        if not isinstance(seconds, int | float) or (isinstance(seconds, float) and math.isnan(seconds)):
            raise TypeError(f"expected a number of seconds or a timedelta as the delay, but got {delay_seconds!r}")
        self.delay_seconds: int = math.ceil(min(max(seconds, MIN_DELAY_SECONDS), MAX_DELAY_SECONDS))
        self.reason = reason
        # With these arguments the error can be copied from another process.
        super().__init__(self.delay_seconds, reason)

    def __str__(self) -> str:
        return str(self.reason)


def verdict_in(error: BaseException | None) -> Reject | RetryLater | None:
    """Returns the outermost one among an error and its causes.

    It leaves `__context__` out, because that is also set if the cleanup after a verdict has failed.
    """
    seen = set()
    while error is not None and id(error) not in seen:
        if isinstance(error, Reject | RetryLater):
            return error
        seen.add(id(error))
        error = _only_member(error) or error.__cause__
    return None


def _only_member(error: BaseException) -> BaseException | None:
    """A `TaskGroup` wraps what its tasks raise."""
    if sys.version_info >= (3, 11) and isinstance(error, BaseExceptionGroup) and len(error.exceptions) == 1:  # noqa: F821
        return error.exceptions[0]
    return None
