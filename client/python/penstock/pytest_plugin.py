"""The fixture `penstock`. pytest loads this module by itself, and nothing else imports it."""

# Every pytest of the environment loads this, also one that is too old for these annotations.
from __future__ import annotations

import getpass
import os
import sys
from collections.abc import Iterator
from contextlib import closing
from importlib import import_module
from urllib.parse import quote

import pytest

from .testing import ThrowawayNode

_notes: list[str] = []


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("penstock_resources", "Penstock's resource file, from the rootdir", default="resources.yaml")


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    # A warning would fail the tests of a project that turns warnings into errors.
    for note in _notes:
        terminalreporter.write_line(f"penstock: {note}")


def pytest_sessionstart(session: pytest.Session) -> None:
    # pytest-django chooses a test's database from the fixtures that it names, so these cannot be asked for later.
    plugins = session.config.pluginmanager
    django = sys.modules.get("django.conf")
    has_django = "pytest_django.plugin" in sys.modules and django and django.settings.configured
    plugins.register(_Django() if has_django else _OtherFramework())


class _Django:
    @pytest.fixture(scope="session")
    def _penstock_default_url(self, django_db_setup: None) -> str:
        connection = import_module("django.db").connection
        if connection.vendor != "postgresql":
            pytest.fail(f"expected Postgres as Django's test database, but it is {connection.vendor}", pytrace=False)

        def setting(name: str) -> str:
            return str(connection.settings_dict[name] or os.environ.get(f"PG{name}", ""))

        user, password = quote(setting("USER") or getpass.getuser(), safe=""), quote(setting("PASSWORD"), safe="")
        # A node cannot use a Unix socket.
        host = "localhost" if setting("HOST")[:1] in ("", "/") else setting("HOST")
        place = f"{f'[{host}]' if ':' in host else host}:{setting('PORT') or 5432}"
        return f"postgresql://{user}{password and ':'}{password}@{place}/{quote(setting('NAME'), safe='')}"

    @pytest.fixture
    def _penstock_commits(self, transactional_db: None) -> None:
        """Lets the test commit, and has Django empty the tables after it."""


class _OtherFramework:
    @pytest.fixture(scope="session")
    def _penstock_default_url(self) -> None:
        pytest.fail("expected a session fixture penstock_database_url with the URL of the test database", pytrace=False)

    @pytest.fixture
    def _penstock_commits(self) -> None:
        pass


@pytest.fixture(scope="session")
def penstock_database_url(_penstock_default_url: str) -> str:
    """The URL of the test database, which has its tables. Override it, unless you use pytest-django."""
    return _penstock_default_url


@pytest.fixture(scope="session")
def penstock_options() -> list[str]:
    """Further options of `penstock dev`. Override it to name the destination of a webhook or a sink."""
    return []


@pytest.fixture(scope="session")
def _penstock_node(
    penstock_database_url: str, penstock_options: list[str], pytestconfig: pytest.Config
) -> Iterator[ThrowawayNode]:
    resources = pytestconfig.rootpath / pytestconfig.getini("penstock_resources")
    with closing(ThrowawayNode(penstock_database_url, resources, options=penstock_options)) as node:
        _notes[:] = node.notes
        yield node


@pytest.fixture
def penstock(_penstock_node: ThrowawayNode, _penstock_commits: None, monkeypatch: pytest.MonkeyPatch) -> ThrowawayNode:
    """A node that has no message from an earlier test. `PenstockClient()` finds it."""
    for name in ("PENSTOCK_URL", "PENSTOCK_TOKEN"):
        monkeypatch.setenv(name, _penstock_node.variables[name])
    _penstock_node.reset()
    return _penstock_node


@pytest.fixture(autouse=True)
def _penstock_first(request: pytest.FixtureRequest) -> None:
    """Resets before the other fixtures of a test, so that the messages of their rows stay in any order of arguments."""
    if "_penstock_node" in request.fixturenames:
        request.getfixturevalue("penstock")
