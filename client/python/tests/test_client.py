"""Bad arguments, and servers that are no nodes."""

import asyncio
import socket
import ssl
import tempfile
import threading
import unittest
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

from penstock import Message, PenstockClient, PenstockError
from penstock._nodes import Nodes
from penstock._transport import Outage

from .proxy import server_tls

KEY = "id.secret"


class OtherServer(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response_only(200 if self.path.startswith("/json/") else 302)
        self.send_header("Location", "/login")
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"{}")


class ClientTest(unittest.TestCase):
    def setUp(self) -> None:
        # It refuses connections until it listens.
        self.port = socket.socket()
        self.addCleanup(self.port.close)
        self.port.bind(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self.port.getsockname()[1]}"
        self.client = PenstockClient(self.url, KEY)

    def serve(self, tls: ssl.SSLContext | None = None) -> str:
        server = HTTPServer(("127.0.0.1", 0), OtherServer)
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}"

    def test_should_refuse_bad_arguments(self) -> None:
        def generator(message: Message) -> Iterator[Message]:
            yield message

        async def in_a_loop(*_: object) -> None:
            client.consume("group", print)

        client: Any = self.client
        cases: dict[str, Callable[[], object]] = {
            "set PENSTOCK_URL": lambda: PenstockClient([], KEY),
            "got 'localhost:7800'": lambda: PenstockClient("localhost:7800", KEY),
            "got 'http://localhost:78000'": lambda: PenstockClient("http://localhost:78000", KEY),
            r"got 'http://\*\*\*@localhost'": lambda: PenstockClient("http://a:b@localhost", KEY),
            "set PENSTOCK_TOKEN": lambda: PenstockClient(self.url, "\n"),
            "that no key has": lambda: PenstockClient(self.url, "a\nb"),
            "certificates in PEM": lambda: PenstockClient(self.url, KEY, ca_file=__file__),
            "name of a group": lambda: client.consume("", print),
            "concurrency of 1 to 1000": lambda: client.consume("group", print, concurrency=0),
            "batch of 1 to 1000": lambda: client.consume("group", print, batch=1_001),
            "timeout_seconds of": lambda: client.consume("group", print, timeout_seconds=float("nan")),
            "without yield": lambda: client.consume("group", generator),
            "takes one argument": lambda: client.consume("group", lambda event, message: None),
            "with @contextmanager": lambda: client.consume("group", print, around=generator),
            "around a function that takes one": lambda: client.consume("group", print, around=lambda: None),
            "plain function": lambda: client.consume("group", print, on_error=in_a_loop),
            "await consume_async": lambda: asyncio.run(in_a_loop()),
            "offset of an event as 'after'": lambda: next(client.stream("main", after=-1)),
        }
        for words, case in cases.items():
            with self.subTest(words), self.assertRaisesRegex((ValueError, TypeError, RuntimeError), words):
                case()

    def test_should_not_follow_a_redirect(self) -> None:
        with self.assertRaisesRegex(PenstockError, r"UNEXPECTED_ANSWER.*status 302"):
            PenstockClient([self.url, self.serve()], KEY).consume("group", print, on_retry=lambda _: None)

    def test_should_notice_the_json_of_another_server(self) -> None:
        client = PenstockClient(f"{self.serve()}/json/", KEY)

        with self.assertRaisesRegex(PenstockError, r"status 200.*check the URL"):
            client.consume("group", print)
        with self.assertRaisesRegex(PenstockError, r"status 200.*check the URL"):
            next(client.stream("main"))

    def test_should_trust_only_the_given_authority(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            url = self.serve(server_tls(directory))
            trusting = PenstockClient(url, KEY, ca_file=f"{directory}/certificate")

        with self.assertRaisesRegex(PenstockError, "set PENSTOCK_CA_FILE"):
            next(PenstockClient(url, KEY).stream("main"))
        with self.assertRaisesRegex(PenstockError, "status 302"):
            next(trusting.stream("main"))

    def test_should_try_until_it_is_stopped(self) -> None:
        stop = threading.Event()
        codes = []

        def on_retry(error: PenstockError) -> None:
            codes.append(error.code)
            if len(codes) == 3:
                stop.set()

        self.client.consume("group", print, stop=stop, on_retry=on_retry)

        self.assertEqual(codes, ["NO_ANSWER"] * 3)

    def test_should_try_again_if_a_connection_ends_within_the_head_of_a_response(self) -> None:
        self.port.listen()
        stop = threading.Event()

        def respond() -> None:
            with self.port.accept()[0] as connection:
                connection.recv(65_536)
                connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Ty")

        threading.Thread(target=respond).start()

        self.assertEqual(list(self.client.stream("main", stop=stop, on_retry=lambda _: stop.set())), [])

    def test_should_hang_up_on_a_silent_server_when_it_is_cancelled(self) -> None:
        self.port.listen()
        faults: list[PenstockError] = []

        async def main() -> socket.socket:
            reader = asyncio.ensure_future(anext(self.client.stream_async("main", on_retry=faults.append)))
            connection, _ = await asyncio.to_thread(self.port.accept)
            reader.cancel()
            with self.assertRaises(asyncio.CancelledError):
                await reader
            return connection

        with asyncio.run(main()) as connection:
            while connection.recv(1_000):
                pass
        self.assertEqual(faults, [])

    def test_should_find_the_leader_and_leave_a_node_that_fails(self) -> None:
        nodes = Nodes(["a", "b", "c"])

        nodes.answered("a", "n1", "n3")
        self.assertEqual((nodes.to_ask(0), nodes.to_ask(1)), (["b", "c"], []))
        nodes.answered("c", "n3", "n3")
        self.assertEqual((nodes.choose(for_leader=True), nodes.choose(for_leader=False)), ("c", "a"))
        nodes.failed("c")
        nodes.failed("a")
        self.assertEqual(nodes.choose(for_leader=True), "b")

    def test_should_avoid_a_silent_leader_until_it_has_responded(self) -> None:
        nodes = Nodes(["a", "b"])
        nodes.answered("a", "n1", "n1")

        nodes.fell_silent("a")
        nodes.answered("b", "n2", "n1")
        nodes.failed("b")

        self.assertEqual(nodes.choose(for_leader=True), "b")
        nodes.answered("a", "n1", "n1")
        self.assertEqual(nodes.choose(for_leader=True), "a")

    def test_should_pause_only_before_a_node_that_has_failed_and_long_only_after_an_election(self) -> None:
        outage = Outage()

        pauses = [outage.pause_seconds(*nodes) for _ in range(100) for nodes in (("a", "b"), ("b", "a"))]

        self.assertEqual(set(pauses[::2]), {0})
        self.assertTrue(all(0.1 <= pause <= 0.2 for pause in pauses[1:50:2]))
        self.assertTrue(2.5 <= pauses[-1] <= 5)
