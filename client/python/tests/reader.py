"""Consumes two groups and follows the stream that its argument names, while OrderedLoopsClusterIT kills leaders."""

import asyncio
import os
import random
import sys

from penstock import Message, PenstockClient

URLS = os.environ["PENSTOCK_URL"].split(",")
failed: set[int] = set()


def say(line: str) -> None:
    os.write(1, f"{line}\n".encode())


async def handle(message: Message) -> None:
    offset, row = int(message.event.offset), message.event.record
    await asyncio.sleep(offset % 3 / 1_000)
    if offset % 97 == 0 and offset not in failed:
        failed.add(offset)
        raise RuntimeError("on purpose")
    say(f"row {row['id']}={row['note']}")


async def follow(node: int) -> None:
    async for event in PenstockClient(URLS[node:] + URLS[:node]).stream_async(sys.argv[1], tables=["public.orders"]):
        say(f"followed-{node} {event.offset}")


async def main() -> None:
    client = PenstockClient()
    await asyncio.gather(
        client.consume_async("lanes-py", handle, concurrency=10, batch=100, on_error=lambda *_: None),
        client.consume_async("unordered-py", lambda message: say(f"handled {message.event.offset}"), concurrency=4),
        *map(follow, range(len(URLS))),
    )


# A client begins with a random node. Here each reader begins with another one, so that one of them loses its node.
random.sample = lambda urls, _: urls  # type: ignore[assignment, misc]
asyncio.run(main())
