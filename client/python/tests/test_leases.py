import unittest
from copy import copy
from dataclasses import replace
from typing import Any

from penstock._leases import ACK, EXTEND, MAX_UNREPORTED, RELEASE, Lease, Leases, Limits, Report, Wanted


class LeasesTest(unittest.TestCase):
    def given(self, concurrency: int = 1, timeout_seconds: float | None = None, **group: Any) -> None:
        self.leases = Leases({"visibility_timeout": "30s", **group}, Limits(concurrency, 1_000, timeout_seconds))

    def receive(self, receipts: str, now: float = 0, delivery: int = 1, **response: Any) -> None:
        wanted = self.leases.wanted(now)
        assert wanted
        rest = {"event": {}, "delivery_count": delivery, "first_delivered_at": "2026-11-21T10:00:00.123Z"}
        self.leases.received(wanted, {"messages": [{"receipt": one, **rest} for one in receipts], **response}, now)

    def begin(self, now: float = 0) -> Lease:
        lease = self.leases.begin(now)
        assert lease
        return lease

    def report(self, now: float = 0, is_ok: bool = True) -> dict[Report, str]:
        reports = self.leases.take_reports(now)
        for report, leases in reports.items():
            self.leases.reported(report, leases, [is_ok] * len(leases), now)
        return {report: "".join(lease.message.receipt for lease in leases) for report, leases in reports.items()}

    def test_should_say_which_message_is_a_replay(self) -> None:
        self.given(2)
        live = {"receipt": "a", "event": {}, "delivery_count": 1, "first_delivered_at": "2026-11-21T10:00:00Z"}

        self.receive("", messages=[live, {**live, "receipt": "b", "replay": True}])

        self.assertEqual([self.begin().message.replay for _ in range(2)], [False, True])

    def test_should_end_a_lane_at_its_failure(self) -> None:
        self.given(2, ordering="key")
        self.receive("abcd", delivery=3, lanes=[0, 0, 0, 3])

        for error in (None, ValueError("no \udcff"), None):
            self.leases.end(self.begin(), error, 0)

        self.assertEqual(self.report(), {ACK: "ad", Report("nack", 4, "ValueError: no ?"): "b", RELEASE: "c"})
        self.assertEqual(self.leases.held, 0)

    def test_should_extend_a_lane_as_a_whole_until_it_is_acknowledged(self) -> None:
        self.given(ordering="key", visibility_timeout="1500ms")
        self.receive("abc", lanes=[0, 0, 0])
        first = self.begin()
        self.assertEqual(self.report(0.4), {})

        self.leases.end(first, None, 0.5)

        self.assertEqual(self.report(0.5), {ACK: "a", EXTEND: "abc"})
        self.assertEqual(self.report(1), {EXTEND: "bc"})

    def test_should_not_acknowledge_after_a_lost_lease(self) -> None:
        self.given()
        self.receive("ab")
        lease = self.begin()

        self.report(10, is_ok=False)
        self.leases.end(lease, None, 10)

        self.assertTrue(lease.message.signal.is_set())
        self.assertIsNone(self.leases.begin(10))
        self.assertEqual(self.report(10), {RELEASE: "ab"})

    def test_should_signal_the_copies_of_a_message_and_no_other_message(self) -> None:
        self.given(3, timeout_seconds=1)
        self.receive("abc")
        messages = [copy(self.begin().message), replace(self.begin().message), self.begin(0.5).message]

        self.leases.tick(False, 1)

        self.assertEqual([message.signal.is_set() for message in messages], [True, True, False])

    def test_should_not_begin_in_order_under_an_uncertain_lease(self) -> None:
        self.given(ordering="key")
        self.receive("a", lanes=[0])

        self.assertIsNone(self.leases.begin(15))

    def test_should_ask_for_what_the_handlers_can_begin_soon(self) -> None:
        for seconds, expected in ((1 / 64, 64), (1, 4), (0, 200)):
            self.given(4)
            self.assertEqual(self.leases.wanted(0), Wanted(4, None, alone=False))
            self.receive("a" * 20)

            for _ in range(20):
                self.leases.end(self.begin(), None, seconds)

            self.assertEqual(self.leases.wanted(1), Wanted(expected, None, alone=False))

    def test_should_take_a_last_delivery_alone(self) -> None:
        self.given(4, max_deliveries=3)
        self.receive("a", withheld=1)
        job = self.begin()

        self.assertIsNone(self.leases.wanted(4))
        self.assertEqual(self.leases.wanted(5), Wanted(3, 2, alone=False))
        self.assertIsNone(self.leases.wanted(280))
        self.leases.end(job, None, 280)
        self.assertIsNone(self.leases.wanted(280))
        self.report(280)
        self.assertEqual(self.leases.wanted(280), Wanted(1, None, alone=True))
        self.receive("b", now=280, delivery=3)
        last = self.begin(280)
        self.assertIsNone(self.leases.wanted(400))
        self.leases.end(last, None, 400)
        self.report(400)
        self.assertEqual(self.leases.wanted(400), Wanted(4, 2, alone=False))

    def test_should_wait_while_many_failures_are_unreported(self) -> None:
        self.given()
        self.receive("a" * 100)

        for _ in range(MAX_UNREPORTED + 1):
            self.leases.end(self.begin(), ValueError(), 0)

        self.assertIsNone(self.leases.begin(0))
        self.report()
        self.assertIsNotNone(self.leases.begin(0))

    def test_should_give_a_handler_a_second_after_its_signal(self) -> None:
        self.given(timeout_seconds=2)
        self.receive("a")
        self.begin()

        given_up = [len(self.leases.tick(False, now)) for now in (1, 5, 5.9, 6)]

        self.assertEqual(given_up, [0, 0, 0, 1])
        error = "TimeoutError: the handler took longer than its timeout of 2000 ms"
        self.assertEqual(self.report(6), {Report("nack", 1, error): "a"})
