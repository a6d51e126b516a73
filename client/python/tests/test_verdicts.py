import builtins
import json
import math
import pickle
import threading
import unittest
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from penstock import Message, PenstockClient, Reject, RetryLater
from penstock._verdicts import verdict_in


def caused_by(cause: BaseException) -> Exception:
    error = RuntimeError("wrapped")
    error.__cause__ = cause
    return error


class VerdictsTest(unittest.TestCase):
    def raised(self, error: Exception, *, takes_verdicts: bool) -> tuple[dict[str, Any], list[BaseException]]:
        """Has a handler raise it for the first of two changes of a row. Returns the accepted requests and failures."""
        stop = threading.Event()
        requests: dict[str, Any] = {}
        told: list[BaseException] = []
        rest = {"event": {}, "delivery_count": 3, "first_delivered_at": "2026-11-21T10:00:00Z"}
        waiting = [{"receipt": receipt, **rest} for receipt in "ab"]

        class Node(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self.respond(200, {"visibility_timeout": "3600s", "ordering": "key"})

            def do_POST(self) -> None:
                verb = self.path.rpartition("/")[2]
                body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                if verb == "receive":
                    messages = waiting.copy()
                    waiting.clear()
                    self.respond(200, {"messages": messages})
                elif takes_verdicts or verb in ("nack", "release"):
                    requests[verb] = body
                    if len(requests) == 2:
                        stop.set()
                    self.respond(200, {"results": [{"ok": True}]})
                else:
                    self.respond(400, {"code": "INVALID_REQUEST"})

            def respond(self, status: int, body: object) -> None:
                content = json.dumps(body).encode()
                self.send_response_only(status)
                self.send_header("Content-Type", "application/json" if status == 200 else "application/problem+json")
                self.send_header("Content-Length", str(len(content)))
                self.send_header("Connection", "close")
                self.end_headers()
                self.wfile.write(content)

        def handle(_: Message) -> None:
            raise error

        with ThreadingHTTPServer(("127.0.0.1", 0), Node) as server:
            threading.Thread(target=server.serve_forever, args=(0.05,)).start()
            try:
                client = PenstockClient(f"http://127.0.0.1:{server.server_port}", "id.secret")
                client.consume("work", handle, stop=stop, on_error=lambda failure, _: told.append(failure))
            finally:
                server.shutdown()
        self.assertEqual(requests.pop("release"), {"receipts": ["b"]})
        return requests, told

    def test_should_reject_with_the_reason_of_a_cause(self) -> None:
        error = caused_by(Reject("no such customer"))

        outcome = self.raised(error, takes_verdicts=True)

        self.assertEqual(outcome, ({"reject": {"receipts": ["a"], "error": "no such customer"}}, [error]))

    def test_should_retry_later_without_a_failure(self) -> None:
        outcome = self.raised(RetryLater(timedelta(minutes=1), "busy"), takes_verdicts=True)

        self.assertEqual(outcome, ({"retry-later": {"receipts": ["a"], "delay": 60, "error": "busy"}}, []))

    def test_should_report_an_ordinary_failure_if_the_cluster_refuses_a_verdict(self) -> None:
        requests, _ = self.raised(RetryLater(60), takes_verdicts=False)

        self.assertEqual(requests, {"nack": {"receipts": ["a"], "delay": 60, "error": "RetryLater"}})

    def test_should_keep_a_delay_within_its_limits_and_refuse_one_that_is_no_number(self) -> None:
        delays = [RetryLater(seconds).delay_seconds for seconds in (-5, 0, 1.1, math.inf, 10**400)]

        self.assertEqual(delays, [1, 1, 2, 43_200, 43_200])
        bad: list[Any] = [math.nan, "60", None]
        for delay in bad:
            self.assertRaisesRegex(TypeError, "a number of seconds", RetryLater, delay)

    def test_should_come_back_from_another_process(self) -> None:
        copy = pickle.loads(pickle.dumps(RetryLater(delay_seconds=60, reason="busy")))

        self.assertEqual((copy.delay_seconds, str(copy)), (60, "busy"))

    def test_should_find_a_verdict_only_where_it_is_the_whole_cause(self) -> None:
        verdict = Reject("no")
        cleanup = OSError()
        cleanup.__context__ = verdict
        cleanup.__cause__ = caused_by(cleanup)

        self.assertIsNone(verdict_in(cleanup))
        if group := getattr(builtins, "ExceptionGroup", None):
            self.assertIs(verdict_in(group("tasks", [caused_by(verdict)])), verdict)
            self.assertIsNone(verdict_in(group("tasks", [verdict, OSError()])))
