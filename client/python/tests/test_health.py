"""What a consumer logs and tells of its state."""

import json
import threading
import unittest
from datetime import datetime, timedelta, timezone
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

from penstock import ConsumerState, PenstockClient, PenstockError
from penstock._health import Health, QuietLog

SUBJECT = "the consumer of group 'work' "


class HealthTest(unittest.TestCase):
    def test_should_log_the_first_fault_then_one_each_minute_then_the_recovery(self) -> None:
        fault = PenstockError(503, {"code": "NO_LEADER", "detail": "wait"})
        now = datetime.now(timezone.utc)
        health = Health("work", None, lambda _: None, lambda: now)

        with self.assertLogs("penstock") as log:
            for _ in range(90):
                health.failed(fault)
                now += timedelta(seconds=1)
            for _ in range(100):
                health.answered()
                health.failed(fault)

        self.assertEqual(
            [record.getMessage().removeprefix(SUBJECT) for record in log.records],
            [
                "has failed and tries again: NO_LEADER: wait",
                "has failed for 60 s and tries again: NO_LEADER: wait",
                "works again after 90 s",
            ],
        )

    def test_should_log_one_of_the_faults_that_an_election_gives_a_reader(self) -> None:
        on_retry = QuietLog()

        with self.assertLogs("penstock") as log:
            for _ in range(30):
                on_retry(PenstockError(503, {"code": "NO_LEADER", "detail": "wait"}))

        self.assertEqual([record.getMessage() for record in log.records], ["NO_LEADER: wait; trying again"])

    def test_should_tell_a_fault_the_recovery_without_waiting_for_messages_and_the_end(self) -> None:
        waits: list[int] = []
        responses: list[tuple[int, dict[str, Any]]] = [
            (503, {"code": "NO_LEADER"}),
            (200, {"messages": []}),
            (404, {"code": "UNKNOWN_GROUP"}),
        ]

        class Node(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self.respond(200, {"visibility_timeout": "30s"})

            def do_POST(self) -> None:
                waits.append(json.loads(self.rfile.read(int(self.headers["Content-Length"])))["wait"])
                self.respond(*responses.pop(0))

            def respond(self, status: int, body: dict[str, Any]) -> None:
                self.send_response_only(status)
                self.send_header("Content-Type", "application/json" if status == 200 else "application/problem+json")
                self.end_headers()
                self.wfile.write(json.dumps(body).encode())

        server = HTTPServer(("127.0.0.1", 0), Node)
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        client = PenstockClient(f"http://127.0.0.1:{server.server_port}", "id.secret")
        states: list[ConsumerState] = []

        with self.assertLogs("penstock") as log, self.assertRaises(PenstockError) as raised:
            client.consume("work", print, on_state=states.append)

        self.assertEqual([state.phase for state in states], ["starting", "running", "failing", "running", "ended"])
        self.assertIs(states[-1].cause, raised.exception)
        self.assertEqual(waits, [20, 0, 20])
        self.assertEqual([record.levelname for record in log.records], ["WARNING", "WARNING", "ERROR"])
