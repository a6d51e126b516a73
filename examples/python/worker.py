"""Ships each new order. The work may take longer than the lease, and a signal lets it finish."""

import json
import logging
import os
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from decimal import Decimal
from typing import Any

import boto3
from botocore.exceptions import BotoCoreError, ClientError

log = logging.getLogger("worker")


def ship(event: dict[str, Any]) -> None:
    """An event can come twice, so real work should pass event["id"] on as its idempotency key."""
    if event["action"] == "gap":
        log.error("orders may be missing: %s", event["record"]["reason"])
    elif event["action"] == "insert":
        order = event["record"]
        log.info("shipping order %s for %s", order["id"], Decimal(order["amount"]))
        time.sleep(float(os.environ.get("WORK_SECONDS", "0")))
        log.info("shipped order %s", order["id"])


@contextmanager
def leased(message: Any, lease_seconds: int) -> Iterator[None]:
    """Extends the lease while the block runs, so often that one attempt may fail."""
    done = threading.Event()

    def extend() -> None:
        while not done.wait(lease_seconds / 3):
            try:
                message.change_visibility(VisibilityTimeout=lease_seconds)
            except (BotoCoreError, ClientError) as error:
                log.warning("cannot extend the lease: %s", error)

    thread = threading.Thread(target=extend)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()


def main() -> None:
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(message)s")
    stop = threading.Event()
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: stop.set())

    # A missing variable is an error here. By itself, boto3 would turn to AWS.
    sqs = boto3.resource(
        "sqs",
        endpoint_url=os.environ["AWS_ENDPOINT_URL_SQS"],
        region_name="us-east-1",
        aws_access_key_id=os.environ["AWS_ACCESS_KEY_ID"],
        aws_secret_access_key=os.environ["AWS_SECRET_ACCESS_KEY"],
    )
    queue = sqs.get_queue_by_name(QueueName="example-shipping")
    lease_seconds = int(queue.attributes["VisibilityTimeout"])

    while not stop.is_set():
        try:
            # Slow work takes one message at a time. A signal does not end the wait, so it is short.
            for message in queue.receive_messages(MaxNumberOfMessages=1, WaitTimeSeconds=5):
                with leased(message, lease_seconds):
                    ship(json.loads(message.body, parse_float=Decimal))
                message.delete()
        except Exception:
            log.exception("failed; a message that was not deleted comes again after its lease")
            time.sleep(1)
    log.info("stopped")


if __name__ == "__main__":
    main()
