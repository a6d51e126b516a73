"""The rules by which a node counts as silent, on a clock that only the probes and the test move."""

import math
import unittest
from collections.abc import Callable, Mapping
from http.client import HTTPMessage

from penstock._connections import Connection, Pool, Reply
from penstock._threads import Single
from penstock._watch import Watch

URL = "http://127.0.0.1"


class Node:
    """Responds to each probe after a time, and notes the allowances of the probes and the times of the alarms."""

    def __init__(self, response_seconds: float, status: int = 200) -> None:
        self.response_seconds = response_seconds
        self.status = status
        self.is_refusing = False
        self.now = 0.0
        self.allowances: list[float] = []
        self.alarms: list[float] = []
        self.watch = Watch(URL, None, lambda: self.alarms.append(round(self.now, 3)), lambda: self.now, self.pause)
        self.watch.pool = SimulatedPool(self)
        self.watch._prober = Inline("probe")

    def pause(self, seconds: float) -> None:
        self.now += seconds

    def request_waits(self, seconds: float) -> None:
        since = self.now
        self.pause(seconds)
        self.watch.waits(since)


class Inline(Single):
    def start(self, work: Callable[[], object]) -> None:
        work()


class SimulatedPool(Pool):
    def __init__(self, node: Node) -> None:
        super().__init__(URL, None, node.watch._heard)
        self._node = node

    def take(self) -> Connection:
        return SimulatedConnection(self._node)


class SimulatedConnection(Connection):
    def __init__(self, node: Node) -> None:
        super().__init__(URL, None, node.watch._heard)
        self._node = node

    def open(self, seconds: float) -> None:
        if self._node.is_refusing:
            raise ConnectionRefusedError

    def exchange(self, path: str, body: bytes | None, headers: Mapping[str, str], seconds: float) -> Reply:
        node = self._node
        node.allowances.append(seconds)
        node.pause(min(seconds, node.response_seconds))
        if node.response_seconds > seconds:
            raise TimeoutError
        node.watch._heard()
        return Reply(node.status, HTTPMessage(), b"", node.response_seconds)


class WatchTest(unittest.TestCase):
    def test_should_raise_the_alarm_after_two_missed_probes(self) -> None:
        node = Node(math.inf)
        alarm = node.watch.alarm

        node.request_waits(0.3)

        self.assertEqual((node.allowances, node.alarms), ([0.35, 0.35], [1]))
        self.assertTrue(alarm.done())
        self.assertFalse(node.watch.alarm.done())

    def test_should_not_probe_for_a_request_that_has_just_begun(self) -> None:
        node = Node(math.inf)

        node.request_waits(0.29)

        self.assertEqual(node.allowances, [])

    def test_should_wait_for_a_node_that_answers_probes_also_with_an_error(self) -> None:
        node = Node(0.01, status=404)

        for _ in range(4):
            node.request_waits(0.4)

        self.assertEqual((node.allowances, node.alarms), ([0.35] * 4, []))

    def test_should_pause_before_the_second_probe_if_the_first_fails_at_once(self) -> None:
        node = Node(0)
        node.is_refusing = True

        node.request_waits(0.3)

        self.assertEqual(node.alarms, [0.65])

    def test_should_be_served_by_a_node_that_is_slower_than_two_probes(self) -> None:
        node = Node(1.2)

        for _ in range(5):
            node.request_waits(0.4)

        self.assertEqual(node.allowances, [0.35, 0.35, 0.7, 0.7, 1.4, 4.8, 4.8])
        self.assertEqual(len(node.alarms), 2)

    def test_should_double_the_allowance_with_each_alarm_up_to_five_seconds(self) -> None:
        node = Node(math.inf)

        for _ in range(6):
            node.request_waits(0.4)

        self.assertEqual(node.allowances[::2], [0.35, 0.7, 1.4, 2.8, 5, 5])

    def test_should_forget_an_alarm_after_ten_seconds(self) -> None:
        node = Node(math.inf)
        node.request_waits(0.4)
        node.response_seconds = 0.01

        for seconds in (9, 2, 1):
            node.request_waits(seconds)

        self.assertEqual(node.allowances[2:], [0.7, 0.7, 0.35])
