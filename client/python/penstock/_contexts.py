"""Decides which context variables a call of a handler begins with."""

import logging
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import Context, copy_context

from ._leases import Limits

_LOG = logging.getLogger("penstock")


class Contexts:
    """Lends the variables of the consumer's caller to at most one running call. Thread-safe.

    Copies of a context share its values, such as a database session, so one call could roll back the work of another.
    """

    def __init__(self, limits: Limits, has_wrapper: bool) -> None:
        # A wrapper gives each call its own values, so with a timeout all calls begin alike, overlapping or not.
        self._lends = limits.concurrency == 1 and not (limits.timeout_seconds and has_wrapper)
        self._lent = threading.Lock()
        self._has_warned = False

    @contextmanager
    def for_call(self) -> Iterator[Context]:
        if not self._lends:
            yield Context()
        elif self._lent.acquire(blocking=False):
            try:
                yield copy_context()
            finally:
                self._lent.release()
        else:
            if copy_context() and not self._has_warned:
                self._has_warned = True
                _LOG.warning(
                    "a handler is still running after its timeout, so until it ends the others get none of the caller's"
                    " context variables. If they need any, set them for each call with the option around"
                )
            yield Context()
