"""Handles ROWS messages of GROUP, and prints the seconds and the processor seconds of their second half."""

import os
import sys
import threading
import time

from penstock import Message, PenstockClient

group, rows = sys.argv[1], int(sys.argv[2])
stop = threading.Event()
handled = 0
begun = (0.0, 0.0)


def handle(message: Message) -> None:
    global handled, begun
    handled += message.event.record["id"] > 0
    if handled == rows // 2:
        begun = (time.monotonic(), time.process_time())
    elif handled == rows:
        os.write(1, f"{time.monotonic() - begun[0]} {time.process_time() - begun[1]}\n".encode())
        stop.set()


PenstockClient().consume(group, handle, stop=stop)
