"""A TCP proxy on loopback, whose tests decide what becomes of each piece of a response."""

import select
import socket
import ssl
import subprocess
import threading
from collections.abc import Callable
from contextlib import suppress
from urllib.parse import urlsplit

# Takes the proxy and a piece of a response, and returns what the client gets. It can raise OSError to hang up.
OnResponse = Callable[["Proxy", bytes], bytes]


def server_tls(directory: str) -> ssl.SSLContext:
    """Writes a certificate for 127.0.0.1 to the file `certificate`."""
    command = "openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out certificate -subj /CN=node"
    command += " -addext subjectAltName=IP:127.0.0.1"
    subprocess.run(command.split(), cwd=directory, check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(f"{directory}/certificate", f"{directory}/key")
    return tls


class Proxy:
    def __init__(self, target: str, on_response: OnResponse, tls: ssl.SSLContext | None = None) -> None:
        self._target = urlsplit(target)
        self._on_response = on_response
        self._tls = tls
        self._server = socket.create_server(("127.0.0.1", 0))
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self._server.getsockname()[1]}"
        self.is_silent = False
        """It then passes nothing on and closes nothing, like a machine that has vanished."""
        self.hang_ups = 0
        """The number of further connections that it closes after their first bytes."""
        threading.Thread(target=self._accept, daemon=True).start()

    def close(self) -> None:
        with suppress(OSError):
            self._server.shutdown(socket.SHUT_RDWR)
        self._server.close()

    def _accept(self) -> None:
        with suppress(OSError):
            while True:
                threading.Thread(target=self._serve, args=(self._server.accept()[0],), daemon=True).start()

    def _serve(self, client: socket.socket) -> None:
        with suppress(OSError), client:
            if self.hang_ups:
                self.hang_ups -= 1
                client.recv(65_536)
            elif self.is_silent:
                while client.recv(65_536):
                    pass
            else:
                with self._tls.wrap_socket(client, server_side=True) if self._tls else client as secured:
                    self._relay(secured)

    def _relay(self, client: socket.socket) -> None:
        with socket.create_connection((self._target.hostname, self._target.port or 80)) as node:
            # One thread does both directions, because an SSLSocket is not thread-safe.
            while True:
                [source, *_] = select.select([client, node], [], [])[0]
                if not (piece := source.recv(65_536)):
                    return
                if self.is_silent:
                    continue
                if source is client:
                    node.sendall(piece)
                else:
                    client.sendall(self._on_response(self, piece))
