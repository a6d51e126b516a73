"""Tests an application with any test framework. The fixture `penstock` of pytest is a `ThrowawayNode`."""

import asyncio
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import warnings
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager, suppress
from contextvars import Context
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ._calls import Around, Handler, Wrapped
from ._client import PenstockClient
from ._errors import PenstockError
from ._events import Message, message_of
from ._leases import report_of
from ._samples import message_for
from ._threads import Loop, has_running_loop
from ._transport import Call, Transport

__all__ = ["ThrowawayNode", "message_for"]

# The node gives up after this time, and says why.
_WAIT_SECONDS = 30


class ThrowawayNode:
    """A node for the test database, which leaves nothing behind. It ends with `close`, or with this process."""

    def __init__(
        self, database_url: str, resources: str | os.PathLike[str] = "resources.yaml", *, options: Iterable[str] = ()
    ) -> None:
        """Returns when the resource file is applied. It runs `PENSTOCK_LAUNCHER`, or else `penstock` on the PATH.

        Args:
            options: Further ones of `penstock dev`, such as `--destination=orders=http://localhost:8000/hook`.
        """
        launcher = os.environ.get("PENSTOCK_LAUNCHER") or "penstock"
        if not shutil.which(launcher):
            raise RuntimeError(f"cannot run {launcher}: put penstock on the PATH, or its path in PENSTOCK_LAUNCHER")
        given = [f"--database-url={database_url}", f"--apply={os.fspath(resources)}", *options]
        with tempfile.TemporaryDirectory() as directory, Path(directory, "errors").open("wb") as errors:
            file = Path(directory, "node.env")
            # Any user can read the arguments of a process, and these have passwords.
            arguments = Path(directory, "arguments")
            arguments.write_text("\n".join(json.dumps(one, ensure_ascii=False) for one in given), "utf-8")
            command = [launcher, "dev", "--throwaway", "--http-port=0", f"--env-file={file}", f"@{arguments}"]
            self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=errors)
            self._loop = Loop()
            try:
                while not file.exists():
                    with suppress(subprocess.TimeoutExpired):
                        self._process.wait(0.05)
                        raise RuntimeError(f"the node has not started: {Path(errors.name).read_text('utf-8')}")
                said = Path(errors.name).read_text("utf-8")
                for warning in re.findall(r"(?m)^warning: (.*)$", said):
                    warnings.warn(warning, stacklevel=2)
            except BaseException:
                self.close()
                raise
            self.notes: list[str] = re.findall(r"(?m)^note: .*$", said)
            """What the node has left out, and how to name it. It is also printed."""
            sys.stderr.writelines(f"{note}\n" for note in self.notes)
            self.variables: dict[str, str] = dict(re.findall(r"(?m)^(\w+)=(.*)$", file.read_text("utf-8")))
            """`PENSTOCK_URL`, `PENSTOCK_TOKEN`, and the variables for the AWS SDKs."""
        self.client = PenstockClient(self.variables["PENSTOCK_URL"], self.variables["PENSTOCK_TOKEN"])

    def reset(self) -> None:
        """Forgets all messages, dead letters and fired rows. Call it after the tables have been emptied."""
        self._post("/v1/tests/reset")

    def drain(
        self, group: str, handler: Handler, *, around: Around | None = None, require_commit: bool = True
    ) -> list[Message]:
        """Calls the handler in this thread for each message that is committed or due, and returns the messages.

        It raises what the handler raises. The next drain repeats that message, unless `Reject` has made it a dead
        letter.

        Args:
            require_commit: Whether to raise if the test has committed nothing at all.
        """
        if has_running_loop():
            raise RuntimeError("drain() would block the running event loop: await drain_async() instead")
        wrapped = Wrapped(handler, around)
        handled: list[Message] = []
        while message := self._next(group, handled, require_commit):
            with self._reporting_failure(group, message):
                Context().run(wrapped.call, message, partial(self._loop.finish, cancel=message.signal))
            handled.append(message)
        return handled

    async def drain_async(
        self, group: str, handler: Handler, *, around: Around | None = None, require_commit: bool = True
    ) -> list[Message]:
        """Does what `drain` does, on the caller's event loop."""
        wrapped = Wrapped(handler, around)
        handled: list[Message] = []
        while message := await asyncio.to_thread(self._next, group, handled, require_commit):
            with self._reporting_failure(group, message):
                await Context().run(asyncio.create_task, wrapped.call_async(message))
            handled.append(message)
        return handled

    def close(self) -> None:
        """Returns when the slot, the publication and the connections are gone, so that the database can be dropped."""
        if self._process.stdin and not self._process.stdin.closed:
            self._loop.close()
            # A forked child may still hold the other end of the input.
            self._process.terminate()
            self._process.communicate()

    def _next(self, group: str, handled: list[Message], require_commit: bool) -> Message | None:
        body: dict[str, object] = {"ack": handled[-1].receipt} if handled else {"require_commit": require_commit}
        return next(map(message_of, self._post(f"/v1/tests/drain/{quote(group, safe='')}", **body)["messages"]), None)

    @contextmanager
    def _reporting_failure(self, group: str, message: Message) -> Iterator[None]:
        try:
            yield
        except BaseException as error:
            report = report_of(error, message)._replace(delay_seconds=0)
            with suppress(PenstockError):
                self._post(f"/v1/groups/{group}/{report.verb}", **report.body([message.receipt]))
            raise

    def _post(self, path: str, **body: object) -> Any:
        url, token = self.variables["PENSTOCK_URL"], self.variables["PENSTOCK_TOKEN"]
        with closing(Transport([url], token, None, _give_up)) as transport:
            try:
                # These requests are not safe to repeat, so a slow node must not cut them short.
                return transport.send(Call(path, lambda: False, body, _WAIT_SECONDS, is_watched=False)).json
            except PenstockError as error:
                # The report of a test would bury the cause under the frames of the transport.
                raise error.with_traceback(None) from None


def _give_up(error: PenstockError) -> None:
    raise error
