"""The positions that a reader of a stream is told."""

import asyncio
import json
import threading
import unittest
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, urlsplit

from penstock import PenstockClient

EMPTY, SECOND, PASSED = "-000000000000001", "0000000000000002", "0000000000000007_proof"

# The events and the next position, by the position of the request.
PAGES = {
    "latest": ("", EMPTY),
    EMPTY: ("ab", SECOND),
    SECOND: ("", PASSED),
    PASSED: ("cd", "0000000000000009"),
}
ALL = [EMPTY, "a", "b", SECOND, PASSED, "c", "d"]


class Node(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        query = dict(parse_qsl(urlsplit(self.path).query))
        ids, position = PAGES[query.get("at") or query.get("after") or query["offset"]]
        body = json.dumps([{"id": one} for one in ids]).encode() if ids else b""
        self.send_response_only(200 if ids else 204)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Stream-Next-Offset", position)
        self.end_headers()
        self.wfile.write(body)


class PositionsTest(unittest.TestCase):
    def setUp(self) -> None:
        server = HTTPServer(("127.0.0.1", 0), Node)
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        self.client = PenstockClient(f"http://127.0.0.1:{server.server_port}", "id.secret")
        self.seen: list[str] = []

    def test_should_report_each_position_once_the_events_before_it_are_handled(self) -> None:
        for event in self.client.stream("main", at="latest", on_position=self.seen.append):
            self.seen.append(event.id)
            if event.id == "d":
                break

        self.assertEqual(self.seen, ALL)

    def test_should_await_an_async_function(self) -> None:
        async def save(position: str) -> None:
            await asyncio.sleep(0)
            self.seen.append(position)

        async def read() -> None:
            async for event in self.client.stream_async("main", at="latest", on_position=save):
                self.seen.append(event.id)
                if event.id == "d":
                    break

        asyncio.run(read())

        self.assertEqual(self.seen, ALL)
        with self.assertRaisesRegex(TypeError, "only stream_async"):
            next(self.client.stream("main", on_position=save))

    def test_should_begin_after_any_reported_position(self) -> None:
        firsts = [next(self.client.stream("main", after=position)).id for position in (EMPTY, SECOND, PASSED)]

        self.assertEqual(firsts, ["a", "c", "c"])
