"""Ships each new order. The work may take longer than the lease, because the client extends it."""

import logging
import os
import time
from decimal import Decimal

from penstock import Message, PenstockClient

log = logging.getLogger("worker")


def ship(message: Message) -> None:
    """An event can come twice, so real work should pass event.id on as its idempotency key."""
    event = message.event
    if event.action == "gap":
        log.error("orders may be missing: %s", event.record["reason"])
    elif event.action == "insert":
        order = event.record
        log.info("shipping order %s for %s", order["id"], Decimal(order["amount"]))
        time.sleep(float(os.environ.get("WORK_SECONDS", "0")))
        log.info("shipped order %s", order["id"])


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(message)s")
    PenstockClient().consume("example-shipping", ship)
    log.info("stopped")
