import re
import threading
from collections.abc import Sequence

# The URLs may never include the leader's, as with a load balancer.
ASK_EVERY_SECONDS = 10

_URL = re.compile(r"https?://(?:[\w-]+(?:\.[\w-]+)*\.?|\[[\da-f:.]+])(?::(\d{1,5}))?(?:/[\w.~%/-]*)?", re.A | re.I)


def parse_urls(urls: str | Sequence[str]) -> list[str]:
    texts = [text.strip() for text in (urls.split(",") if isinstance(urls, str) else urls)]
    for text in texts or [""]:
        match = _URL.fullmatch(text)
        if not match or int(match[1] or 0) > 65_535:
            seen = repr(re.sub(r"//.*@", "//***@", text)) if text else "none: set PENSTOCK_URL, or pass url"
            raise ValueError(f"expected the URL of a node such as http://127.0.0.1:7800, but got {seen}")
    return list(dict.fromkeys(text.rstrip("/") for text in texts))


class Nodes:
    """Chooses the URL of a request. It keeps to one until that fails, or takes the leader's. Thread-safe.

    A node that has fallen silent is chosen only if all have, until it has responded again.
    """

    def __init__(self, urls: Sequence[str]) -> None:
        self._lock = threading.Lock()
        self._urls = list(urls)
        self._ids: dict[str, str] = {}
        self._silent: set[str] = set()
        self._leader: str | None = None
        self._next_ask = 0.0

    def choose(self, for_leader: bool) -> str:
        with self._lock:
            leaders = [url for url, node in self._ids.items() if for_leader and node == self._leader]
            return next((url for url in leaders + self._urls if url not in self._silent), self._urls[0])

    def answered(self, url: str, node: str | None, leader: str | None) -> None:
        """Takes the headers in which a response names its node and the leader."""
        with self._lock:
            self._silent.discard(url)
            if node is not None:
                self._ids[url] = node
                # A node that knows no leader is right only about itself.
                if leader is not None or node == self._leader:
                    self._leader = leader

    def failed(self, url: str) -> None:
        with self._lock:
            self._ids.pop(url, None)
            self._urls.remove(url)
            self._urls.append(url)

    def fell_silent(self, url: str) -> None:
        with self._lock:
            self._silent.add(url)

    def silent(self) -> list[str]:
        with self._lock:
            return list(self._silent)

    def to_ask(self, now: float) -> list[str]:
        """Returns the URLs of which one may be the leader's, and then none for a while."""
        with self._lock:
            if self._leader is None or self._leader in self._ids.values() or now < self._next_ask:
                return []
            self._next_ask = now + ASK_EVERY_SECONDS
            return [url for url in self._urls if url != self._urls[0] or url in self._silent]
