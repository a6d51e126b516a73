"""Faults between the client and a real node, which PythonClientClusterIT starts. No lease runs out in these tests."""

import os
import ssl
import tempfile
from contextlib import closing
from itertools import islice

from penstock import Message, PenstockClient, PenstockError

from .cluster import OnCluster, api, until
from .proxy import OnResponse, Proxy, server_tls

MESSAGES = b'"delivery_count"'


def unchanged(_: Proxy, piece: bytes) -> bytes:
    return piece


def fall_silent(proxy: Proxy, _: bytes) -> bytes:
    proxy.is_silent = True
    return b""


def hang_up(*_: object) -> bytes:
    raise ConnectionResetError


def once(sign: bytes, fault: OnResponse) -> OnResponse:
    """Applies the fault to the first piece that has the sign, at whichever proxy that comes."""
    faults = [fault]
    return lambda proxy, piece: faults.pop()(proxy, piece) if faults and sign in piece else piece


class FailoverTest(OnCluster):
    def setUp(self) -> None:
        super().setUp()
        api("PATCH", self.path, visibility_timeout="5m")
        self.faults: list[PenstockError] = []

    def proxies(self, count: int, on_response: OnResponse, tls: ssl.SSLContext | None = None) -> list[Proxy]:
        proxies = [Proxy(url, on_response, tls) for url in os.environ["PENSTOCK_URL"].split(",")[:count]]
        for proxy in proxies:
            self.addCleanup(proxy.close)
        return proxies

    def assert_consumes(self, client: PenstockClient, rows: int) -> None:
        """Checks that each row comes once, in its first delivery, and is acknowledged."""
        seen: list[tuple[int, int]] = []

        def handle(message: Message) -> None:
            seen.append((int(message.event.record["id"]), message.delivery_count))
            if len(seen) == rows:
                self.stop.set()

        self.stop.clear()
        client.consume(self.name, handle, concurrency=3, stop=self.stop, on_retry=self.faults.append)

        self.assertEqual(sorted(seen), [(row + 1, 1) for row in range(rows)])
        until(lambda: not self.unsettled())

    def test_should_get_the_messages_of_a_lost_response(self) -> None:
        [proxy] = self.proxies(1, once(MESSAGES, hang_up))
        self.insert(20)

        self.assert_consumes(PenstockClient(proxy.url), 20)

        self.assertTrue(self.faults)

    def test_should_leave_a_silent_node_and_get_the_messages_that_it_has_swallowed(self) -> None:
        proxies = self.proxies(3, once(MESSAGES, fall_silent))
        self.insert(200)

        self.assert_consumes(PenstockClient([proxy.url for proxy in proxies]), 200)

        [silent] = [proxy for proxy in proxies if proxy.is_silent]
        self.assertIn(f"{silent.url}: the node has fallen silent", str(self.faults))

    def test_should_release_the_messages_of_an_open_attempt_at_a_stop(self) -> None:
        def swallow_and_stop(*_: object) -> bytes:
            self.stop.set()
            return b""

        [proxy] = self.proxies(1, once(MESSAGES, swallow_and_stop))
        self.insert()

        PenstockClient(proxy.url).consume(self.name, print, stop=self.stop)

        self.assert_consumes(PenstockClient(), 1)

    def test_should_outlast_tls_handshakes_that_are_closed_or_hang(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            [proxy] = self.proxies(1, unchanged, server_tls(directory))
            client = PenstockClient(proxy.url, ca_file=f"{directory}/certificate")
        proxy.hang_ups, proxy.is_silent = 3, True
        self.insert()

        def recover(fault: PenstockError) -> None:
            if "fallen silent" in fault.detail:
                proxy.is_silent = False

        with closing(client.stream("main", tables=self.tables, on_retry=recover)) as events:
            next(events)
        proxy.hang_ups = 3
        self.assert_consumes(client, 1)

    def test_should_follow_on_another_node_if_its_own_falls_silent_while_the_reader_is_busy(self) -> None:
        used: list[Proxy] = []

        def note(proxy: Proxy, piece: bytes) -> bytes:
            used.extend([proxy] if b'"record"' in piece else [])
            return piece

        client = PenstockClient([proxy.url for proxy in self.proxies(2, note)])
        self.insert(5)

        with closing(client.stream("main", tables=self.tables, on_retry=self.faults.append)) as stream:
            events = [next(stream)]
            used[-1].is_silent = True
            self.insert(5)
            events += islice(stream, 9)

        self.assertEqual([int(event.record["id"]) for event in events], list(range(1, 11)))
        self.assertIn("the node has fallen silent", str(self.faults))
