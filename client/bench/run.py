"""Measures the consumer loops for Python and TypeScript on one node, in turns with those of other commits.

It needs psql, and `npm ci` in client/typescript.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from statistics import median
from typing import Any
from urllib.request import Request, urlopen

HERE = Path(__file__).resolve().parent
CHECKOUT = HERE.parents[1]
# A message of these loops takes so long that a part of the rows is enough.
PYTHON_SHARE = 3


def run(*command: object, **options: Any) -> bytes:
    output: bytes = subprocess.run(list(map(str, command)), check=True, stdout=subprocess.PIPE, **options).stdout
    return output


def build(commit: str | None, home: Path) -> None:
    """Puts the clients of a commit, or else those of the checkout, into the directory."""
    paths = ["python/penstock", *(f"typescript/{name}" for name in ("src", "package.json"))]
    paths += ["typescript/tsconfig.json", "typescript/tsconfig.build.json"]
    pack = ["git", "archive", commit] if commit else ["tar", "c"]
    home.mkdir()
    run("tar", "x", input=run(*pack, *paths, cwd=HERE.parent), cwd=home)
    (home / "node_modules").symlink_to(HERE.parent / "typescript/node_modules")
    run("node_modules/.bin/tsc", "-p", "typescript/tsconfig.build.json", cwd=home)


@contextmanager
def node(directory: Path) -> Iterator[dict[str, str]]:
    """Yields the variables of a node and its empty Postgres."""
    file = directory / "node.env"
    command = [str(CHECKOUT / "penstock"), "dev", "--throwaway", "--http-port=0", f"--env-file={file}"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) as process:
        while not file.exists():
            with suppress(subprocess.TimeoutExpired):
                sys.exit(process.wait(0.1) or 1)
        yield dict(re.findall(r"(?m)^(\w+)=(.*)$", file.read_text("utf-8")))


def api(variables: dict[str, str], method: str, path: str, **body: object) -> Any:
    headers = {"Authorization": f"Bearer {variables['PENSTOCK_TOKEN']}"}
    data = json.dumps(body).encode() if body else None
    with urlopen(Request(variables["PENSTOCK_URL"] + path, data, headers, method=method)) as response:
        return json.loads(response.read() or "null")


def fill(variables: dict[str, str], rows: int, row_bytes: int) -> None:
    table = "create table bench (id bigint primary key, status text, amount numeric, at timestamptz, note text)"
    # The other columns have about 90 bytes, and a hash has 32.
    note = f"repeat(md5(i::text), {max(0, round((row_bytes - 90) / 32))})"
    insert = f"insert into bench select i, 'new', i / 7.0, now(), {note} from generate_series(1, {rows}) i"
    run("psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-c", table, "-c", insert, variables["DATABASE_URL"])
    while int(api(variables, "GET", "/v1/streams/main")["latest"]) < rows:
        time.sleep(0.2)


def measure(variables: dict[str, str], language: str, home: Path, rows: int) -> tuple[float, float]:
    """Returns the messages of a second, and the client's processor time for each in microseconds."""
    group = uuid.uuid4().hex
    api(variables, "POST", "/v1/groups", name=group, start="earliest", filter={"actions": ["insert"]})
    if language == "Python":
        rows //= PYTHON_SHARE
        command = [sys.executable, HERE / "worker.py", group, rows]
    else:
        command = ["node", HERE / "worker.mjs", group, rows, (home / "typescript/dist/index.js").as_uri()]
    output = run(*command, env=os.environ | variables | {"PYTHONPATH": str(home / "python")})
    api(variables, "DELETE", f"/v1/groups/{group}")
    seconds, processor_seconds = map(float, output.split())
    return rows / 2 / seconds, 1e6 * processor_seconds / (rows / 2)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commits", nargs="*", metavar="COMMIT", help="whose clients to measure too")
    parser.add_argument("--rows", type=int, default=150_000)
    parser.add_argument("--row-bytes", type=int, default=600)
    parser.add_argument("--rounds", type=int, default=3)
    given = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory, node(Path(directory)) as variables:
        homes = {commit: Path(directory, str(i)) for i, commit in enumerate([*given.commits, None])}
        for commit, home in homes.items():
            build(commit, home)
        fill(variables, given.rows, given.row_bytes)
        # This warms the node up.
        for language in ("TypeScript", "Python") * 2:
            measure(variables, language, homes[None], given.rows)
        print(f"{'loop':12}{'commit':12}{'messages/s':>12}{'client µs':>12}")
        for language in ("TypeScript", "Python"):
            rounds = [
                [measure(variables, language, home, given.rows) for home in homes.values()] for _ in range(given.rounds)
            ]
            for commit, results in zip(homes, zip(*rounds, strict=True), strict=True):
                rate, micros = map(median, zip(*results, strict=True))
                print(f"{language:12}{commit or 'checkout':12}{rate:12,.0f}{micros:12.1f}", flush=True)


if __name__ == "__main__":
    main()
