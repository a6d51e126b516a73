"""Tests against a cluster, which PythonClientClusterIT starts. They need a key with the scope admin, and psql."""

import asyncio
import json
import multiprocessing
import os
import re
import select
import signal
import subprocess
import sys
import tempfile
import threading
import time
import unittest
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import datetime
from decimal import Decimal
from itertools import islice
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from penstock import Event, Message, PenstockClient, PenstockError
from penstock.testing import message_for

client = PenstockClient()
session = ContextVar("session", default="none")


def api(method: str, path: str, **body: Any) -> Any:
    url = os.environ["PENSTOCK_URL"].split(",")[0] + path
    headers = {"Authorization": f"Bearer {os.environ['PENSTOCK_TOKEN']}"}
    with urlopen(Request(url, json.dumps(body).encode() if body else None, headers, method=method)) as response:
        return json.loads(response.read() or "null")


def sql(statements: str) -> None:
    subprocess.run(["psql", "-Xq", "-c", statements, os.environ["DATABASE_URL"]], check=True)


def until(is_so: Callable[[], object]) -> None:
    while not is_so():
        time.sleep(0.05)


class OnCluster(unittest.TestCase):
    """Gives each test a table and a group."""

    def setUp(self) -> None:
        self.name = f"py_{uuid.uuid4().hex}"
        self.path = f"/v1/groups/{self.name}"
        self.tables = [f"public.{self.name}"]
        self.stop = threading.Event()
        sql(f"create table {self.name} (id bigserial primary key, amount numeric, data jsonb)")
        sql(f"alter publication penstock add table {self.name}")
        api("POST", "/v1/groups", name=self.name, filter={"tables": self.tables}, visibility_timeout="2h")

    def insert(self, count: int = 1) -> None:
        sql(f"insert into {self.name} (amount) select generate_series(1, {count})")

    def unsettled(self) -> list[Any]:
        return list(api("GET", f"{self.path}/messages")["messages"])


class ClusterTest(OnCluster):
    def test_should_keep_values_exact(self) -> None:
        amount, large = "12345678901234567890.1234567890", 2**63 - 1
        data = f'{{"price": {amount}, "id": {large}, "text": "\\u00e9", "deep": {"[" * 2_000}{"]" * 2_000}}}'
        sql(f"insert into {self.name} values ({large}, {amount}, '{data}')")
        events: list[Event] = []

        def handle(message: Message) -> None:
            events.append(message.event)
            self.stop.set()

        client.consume(self.name, handle, stop=self.stop)

        for event in (events[0], next(client.stream("main", tables=self.tables))):
            self.assertEqual((event.action, event.metadata["table"]), ("insert", self.name))
            self.assertEqual((int(event.record["id"]), event.record["amount"]), (large, amount))
            values = [event.json["record"]["data"][name] for name in ("price", "id", "text")]
            self.assertEqual(values, [Decimal(amount), large, "é"])

    def test_should_give_a_dead_letter_its_reason(self) -> None:
        api("PATCH", self.path, max_deliveries=1)
        self.insert()

        async def refuse(reason: str) -> None:
            raise LookupError(reason)

        def stop_when_dead(*_: object) -> None:
            until(lambda: api("GET", self.path)["dead_letters"])
            self.stop.set()

        # This handler is no async function, but its result has to be awaited.
        client.consume(self.name, lambda _: refuse("no such customer"), stop=self.stop, on_error=stop_when_dead)

        [letter] = api("GET", f"{self.path}/dead-letters")["dead_letters"]
        self.assertEqual(letter["last_error"], "LookupError: no such customer")

    def test_should_signal_a_handler_that_blocks_its_loop_when_an_extension_is_refused(self) -> None:
        api("PATCH", self.path, visibility_timeout="3s")
        self.insert()

        async def handle(message: Message) -> None:
            api("POST", f"{self.path}/seek", to="latest")
            message.signal.wait()
            self.stop.set()

        asyncio.run(client.consume_async(self.name, handle, stop=self.stop))

    def test_should_finish_on_the_loop_of_the_application_when_it_is_cancelled(self) -> None:
        self.insert()
        loops: list[asyncio.AbstractEventLoop] = []

        async def main() -> None:
            async def handle(_: Message) -> None:
                consumer.cancel()
                await asyncio.sleep(0)
                loops.append(asyncio.get_running_loop())

            consumer = asyncio.create_task(client.consume_async(self.name, handle))
            with self.assertRaises(asyncio.CancelledError):
                await consumer
            self.assertEqual(loops, [asyncio.get_running_loop()])

        asyncio.run(main())

        until(lambda: not self.unsettled())

    def test_should_stop_at_a_signal_and_leave_nothing_behind(self) -> None:
        self.insert()
        before = signal.getsignal(signal.SIGINT)

        client.consume(self.name, lambda _: os.kill(os.getpid(), signal.SIGINT), concurrency=3)

        self.assertEqual(signal.getsignal(signal.SIGINT), before)
        until(lambda: threading.active_count() == 1 and not self.unsettled())

    def sessions(self, **options: Any) -> list[str]:
        """Returns what three calls find in a variable that their caller has set, and that each wrapper extends."""
        self.insert(3)
        self.stop.clear()
        found = []

        @contextmanager
        def around(_: Message) -> Iterator[None]:
            session.set(f"{session.get()}, wrapped")
            yield

        async def handle(_: Message) -> None:
            found.append(session.get())
            if len(found) == 3:
                self.stop.set()

        session.set("caller")
        client.consume(self.name, handle, around=around, stop=self.stop, **options)
        return found

    def test_should_share_no_context_between_calls_that_can_overlap(self) -> None:
        self.assertEqual(self.sessions(concurrency=2), ["none, wrapped"] * 3)
        self.assertEqual(self.sessions(timeout_seconds=600), ["none, wrapped"] * 3)
        self.assertEqual(self.sessions(), ["caller, wrapped"] * 3)

    def test_should_lend_the_context_to_one_call_at_a_time_despite_a_timeout(self) -> None:
        self.insert(3)
        found: list[str] = []
        first: list[threading.Thread] = []
        may_end = threading.Event()

        def handle(_: Message) -> None:
            found.append(session.get())
            if len(found) == 1:
                first.append(threading.current_thread())
                may_end.wait()
            elif len(found) == 2:
                may_end.set()
                first[0].join()
            else:
                self.stop.set()

        session.set("caller")
        with self.assertLogs("penstock") as logged:
            client.consume(self.name, handle, timeout_seconds=1, stop=self.stop)

        self.assertEqual(found, ["caller", "none", "caller"])
        self.assertIn("still running after its timeout", "".join(logged.output))

    def test_should_run_a_plain_handler_without_a_loop_and_let_it_end_its_child(self) -> None:
        self.insert()
        child = multiprocessing.get_context("fork").Process(target=time.sleep, args=(30,))
        earlier = set(threading.enumerate())
        threads: list[str] = []

        def handle(_: Message) -> None:
            threads.extend(thread.name for thread in set(threading.enumerate()) - earlier)
            child.start()
            child.terminate()
            child.join()
            os.kill(os.getpid(), signal.SIGTERM)

        client.consume(self.name, handle)

        self.assertEqual(child.exitcode, -signal.SIGTERM)
        self.assertNotIn("penstock-loop", threads)

    def test_should_not_let_a_test_reset_a_real_cluster(self) -> None:
        for path in ("/v1/tests/reset", f"/v1/tests/drain/{self.name}"):
            with self.assertRaisesRegex(HTTPError, "404"):
                api("POST", path)

    def test_should_make_a_sample_like_a_real_message(self) -> None:
        sql(f"insert into {self.name} values (1, 19.90, jsonb_build_array(0.1, timestamp '2020-01-02', bytea 'a'))")
        row = {"id": 1, "amount": Decimal("19.90"), "data": [0.1, datetime(2020, 1, 2), b"a"]}

        real, sample = next(client.stream("main", tables=self.tables)), message_for(self.tables[0], row).event

        self.assertEqual((sample.record, sample.metadata["key"]), (real.record, real.metadata["key"]))
        self.assertEqual((sample.json.keys(), sample.metadata.keys()), (real.json.keys(), real.metadata.keys()))

    def test_should_exit_if_a_handler_does(self) -> None:
        self.insert()

        with self.assertLogs("penstock", "ERROR"), self.assertRaisesRegex(SystemExit, "enough"):
            client.consume(self.name, lambda _: sys.exit("enough"))

    def test_should_end_at_faults_that_do_not_pass(self) -> None:
        self.insert()
        cases: list[tuple[str, Callable[[], object]]] = [
            ("UNKNOWN_GROUP", lambda: client.consume("missing", print)),
            ("UNKNOWN_GROUP", lambda: asyncio.run(client.consume_async("missing", print))),
            ("UNAUTHENTICATED", lambda: PenstockClient(token="no.key").consume(self.name, print)),
            ("UNKNOWN_GROUP", lambda: client.consume(self.name, lambda _: api("DELETE", self.path))),
            ("UNKNOWN_STREAM", lambda: next(client.stream("missing"))),
            ("OFFSET_OUT_OF_RANGE", lambda: next(client.stream("main", after=10**9))),
            ("INVALID_REQUEST", lambda: next(client.stream("main", where="record."))),
        ]
        for code, case in cases:
            with self.subTest(code), self.assertRaisesRegex(PenstockError, code):
                case()

    def test_should_follow_from_where_it_is_told(self) -> None:
        self.insert(2_500)

        def first(**options: Any) -> Event:
            return next(client.stream("main", tables=self.tables, **options))

        events = list(islice(client.stream("main", tables=self.tables), 2_500))

        self.assertEqual([int(event.record["id"]) for event in events], list(range(1, 2_501)))
        self.assertEqual(first(at=int(events[7].offset)), events[7])
        self.assertEqual(first(at="latest", after=f"{events[7].offset}\n"), events[8])
        shaped = first(actions=["insert"], where="record.id > 2000", transform={"body": "[offset]"})
        self.assertEqual(shaped.json, [events[2_000].offset])

    def test_should_run_the_programs_of_the_manual(self) -> None:
        for page in os.environ["MANUAL_PAGES"].split(os.pathsep):
            with self.subTest(page):
                plain, with_asyncio, follower = re.findall(r"(?s)```python\n(.*?)```", Path(page).read_text("utf-8"))

                self.assertEqual([self.exit_code(plain), self.exit_code(with_asyncio)], [0, 0])
                self.assertEqual(self.exit_code(follower), -signal.SIGTERM)

    def exit_code(self, program: str) -> int:
        """Sends SIGTERM when the program has printed a change."""
        command = [sys.executable, "-Buc", re.sub("shipping|orders", self.name, program)]
        variables = os.environ | {"PYTHONPATH": str(Path(__file__).resolve().parents[1])}
        with (
            tempfile.TemporaryDirectory() as directory,
            subprocess.Popen(command, stdout=subprocess.PIPE, cwd=directory, env=variables) as process,
        ):
            assert process.stdout
            # A reader begins at the end, wherever that is when it has connected.
            while not select.select([process.stdout], [], [], 0.2)[0]:
                self.insert()
            line = process.stdout.readline()
            process.terminate()
            process.communicate()
        self.assertIn(b"insert", line)
        return process.returncode
