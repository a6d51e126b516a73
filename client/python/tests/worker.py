"""The worker of HealthyMessagesClusterIT, which describes what it has to do. Its argument is `plain` or `async`."""

import asyncio
import os
import signal
import sys
import threading
import time
from pathlib import Path
from typing import Any

from penstock import Message, PenstockClient

stop = threading.Event()


def say(what: str, message: Message) -> None:
    os.write(1, f"{what} {message.event.record['job']} {message.delivery_count}\n".encode())


def begin(message: Message) -> str:
    say("begin", message)
    act: str = message.event.record["act"]
    if act == "fail":
        raise RuntimeError("refused")
    return act


def is_open(message: Message) -> bool:
    return Path(os.environ["GATES"], str(message.event.record["job"])).exists()


def handle(message: Message) -> None:
    act = begin(message)
    while act != "ok" and not is_open(message):
        if act == "wait" and message.signal.is_set():
            say("signalled", message)
            return
        time.sleep(0.05)
    say("end", message)


async def handle_async(message: Message) -> None:
    act = begin(message)
    while act != "ok" and not is_open(message):
        try:
            if act == "block":
                time.sleep(0.4)
            else:
                await asyncio.sleep(0.05)
        except asyncio.CancelledError:
            if act == "wait":
                say("signalled", message)
                return
    say("end", message)


def on_signal(*_: object) -> None:
    stop.set()
    os.write(1, b"stopping 0 0\n")


signal.signal(signal.SIGTERM, on_signal)
options: dict[str, Any] = {
    "concurrency": int(os.environ["CONCURRENCY"]),
    "timeout_seconds": int(os.environ["TIMEOUT_MILLIS"]) / 1_000,
    "stop": stop,
    "on_error": lambda *_: None,
}
PenstockClient().consume(os.environ["GROUP"], handle_async if sys.argv[1] == "async" else handle, **options)
