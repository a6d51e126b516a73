"""Decides which context variables a call of a handler begins with."""

import logging
import threading
from collections.abc import Callable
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

    def run(self, call: Callable[..., object], *arguments: object) -> None:
        is_lent = self._lends and self._lent.acquire(blocking=False)
        try:
            if self._lends and not is_lent:
                self._warn()
            (copy_context() if is_lent else Context()).run(call, *arguments)
        finally:
            if is_lent:
                self._lent.release()

    def _warn(self) -> None:
        if copy_context() and not self._has_warned:
            self._has_warned = True
            _LOG.warning(
                "a handler is still running after its timeout, so until it ends the others get none of the caller's"
                " context variables. If they need any, set them for each call with the option around"
            )
