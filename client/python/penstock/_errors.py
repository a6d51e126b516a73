from collections.abc import Mapping
from typing import Any


class PenstockError(Exception):
    """A request without success. Its text names the cause and what to do."""

    def __init__(self, status: int, problem: Mapping[str, Any]) -> None:
        super().__init__(status, problem)
        self.status = status
        """The status of HTTP, or 0 without a response."""
        self.code: str = problem.get("code", "UNEXPECTED_ANSWER")
        """A code of the HTTP API such as `UNKNOWN_GROUP`, or `NO_ANSWER`, or `UNEXPECTED_ANSWER`."""
        self.detail: str = problem.get("detail", "")
        self.request_id: str | None = problem.get("request_id")
        """Names the request in the node's log."""
        self.earliest: str | None = problem.get("earliest")
        """With `OFFSET_TRIMMED` and `OFFSET_ABANDONED`, the first event with which a reader can continue."""
        self.latest: str | None = problem.get("latest")
        """With the same codes, the end of the stream."""

    @property
    def passes(self) -> bool:
        """Whether the same request can succeed later."""
        return self.code in ("NO_ANSWER", "GROUP_CHANGED") or self.status in (408, 429) or self.status >= 500

    def __str__(self) -> str:
        return f"{self.code}: {self.detail}"


def unexpected_answer(url: str, status: int, content: str) -> PenstockError:
    detail = f"expected a node of Penstock at {url}, but got status {status} with {content}: check the URL"
    return PenstockError(status, {"detail": detail})
