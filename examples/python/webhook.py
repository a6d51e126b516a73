"""An endpoint that accepts only what Penstock has signed. Take is_signed into your own web framework."""

import base64
import hmac
import json
import os
import re
import time
from email.message import Message
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

KEY = base64.b64decode(os.environ["WEBHOOK_SECRET"].removeprefix("whsec_"), validate=True)
# An older request may be one that somebody has recorded.
TOLERANCE_SECONDS = 300
# An event has at most 16 MiB, and a format adds a little.
MAX_BODY_BYTES = 17 << 20
NUMBER = re.compile("[0-9]{1,12}")


def is_signed(headers: Message, body: bytes) -> bool:
    """Verifies a signature of Standard Webhooks. The body must be the bytes that arrived, not JSON written again."""
    timestamp = headers.get("webhook-timestamp", "")
    if not NUMBER.fullmatch(timestamp) or abs(time.time() - int(timestamp)) > TOLERANCE_SECONDS:
        return False
    signed = f"{headers.get('webhook-id', '')}.{timestamp}.".encode() + body
    expected = b"v1," + base64.b64encode(hmac.digest(KEY, signed, "sha256"))
    # There are two signatures while the secret is rotated.
    return any(hmac.compare_digest(expected, one.encode()) for one in headers.get("webhook-signature", "").split())


class Endpoint(BaseHTTPRequestHandler):
    timeout = 30

    def do_POST(self) -> None:
        length = self.headers.get("content-length", "")
        if not NUMBER.fullmatch(length) or int(length) > MAX_BODY_BYTES:
            self.send_error(HTTPStatus.BAD_REQUEST, f"expected a Content-Length of at most {MAX_BODY_BYTES}")
            return
        body = self.rfile.read(int(length))
        if not is_signed(self.headers, body):
            self.send_error(HTTPStatus.UNAUTHORIZED)
            return
        content = json.loads(body)
        for event in content if isinstance(content, list) else [content]:
            print("verified", event["action"], event["id"], flush=True)
        # The response acknowledges the events, so it comes after the work.
        self.send_response(HTTPStatus.NO_CONTENT)
        self.end_headers()


if __name__ == "__main__":
    if not KEY:
        raise SystemExit("WEBHOOK_SECRET is empty")
    with ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", "8080"))), Endpoint) as server:
        print(f"listening at http://127.0.0.1:{server.server_port}/", flush=True)
        server.serve_forever()
