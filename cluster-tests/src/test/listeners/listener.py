"""A loop or a stream of the client for Python, or boto3. The class Listener describes what it reads and prints."""

import json
import os
import random
import sys
import threading
import time

ROLE, NAME = sys.argv[1:]


def say(line):
    os.write(1, f"{line}\n".encode())


def complain(error):
    print(time.strftime("%T"), repr(error), file=sys.stderr)


def client_at(urls):
    from penstock import PenstockClient

    # The client begins at a node by chance, and here at the first.
    random.sample = lambda population, count: list(population)[:count]
    return PenstockClient(urls)


def loop(urls, _offset, _node, stop):
    def handle(message):
        say(f"{message.event.record['v']} {message.delivery_count}")

    say("moved")
    client_at(urls).consume(NAME, handle, concurrency=10, stop=stop, on_retry=complain)


def stream(urls, offset, _node, stop):
    say("moved")
    for event in client_at(urls).stream("main", at=offset, tables=[NAME], stop=stop, on_retry=complain):
        say(f"{event.record['v']} 1")


def connect_to(node):
    """Connects to the balancer until that has chosen this node."""
    import boto3

    client = boto3.client("sqs")
    while True:
        found = client.get_queue_url(QueueName=NAME)
        if found["ResponseMetadata"]["HTTPHeaders"]["penstock-node"] == node:
            return client, found["QueueUrl"]
        client.close()  # This closes its connection, and the next request opens another.


def sqs(_urls, _offset, node, stop):
    """It has the defaults of the SDK, and goes on when that gives up, as a worker does that is started again."""
    from botocore.exceptions import BotoCoreError, ClientError

    client = None
    while not stop.is_set():
        try:
            if client is None:
                client, queue = connect_to(node)
                say("moved")
            handle_batch(client, queue)
        except (BotoCoreError, ClientError) as error:
            complain(error)
            stop.wait(0.1)


def handle_batch(client, queue):
    count = "ApproximateReceiveCount"
    messages = client.receive_message(
        QueueUrl=queue, MaxNumberOfMessages=10, WaitTimeSeconds=20, MessageSystemAttributeNames=[count]
    ).get("Messages", [])
    for message in messages:
        say(f"{json.loads(message['Body'])['record']['v']} {message['Attributes'][count]}")
    if messages:
        entries = [{"Id": str(i), "ReceiptHandle": message["ReceiptHandle"]} for i, message in enumerate(messages)]
        client.delete_message_batch(QueueUrl=queue, Entries=entries)


def main():
    stop, running = threading.Event(), None
    for line in sys.stdin:
        stop.set()
        if running:
            running.join()
        stop = threading.Event()
        running = threading.Thread(
            target={"loop": loop, "stream": stream, "sqs": sqs}[ROLE], args=(*line.split(), stop)
        )
        running.start()
    os._exit(0)


main()
