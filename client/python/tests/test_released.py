"""Programs written against the newest release find its names and their members, and can call them as before.

PENSTOCK_RELEASED_WRITE=FILE writes the list of this version.
"""

import dataclasses
import inspect
import os
import unittest
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

import penstock

RELEASED = Path(__file__).parent / "released.txt"
NEEDS = " needs "


def _calls(name: str, function: Callable[..., object]) -> Iterator[str]:
    """Lists how a function is called. It leaves out annotations, whose text differs between versions of Python."""
    if inspect.iscoroutinefunction(function):
        yield f"{name} is called with await"
    elif inspect.isasyncgenfunction(function):
        yield f"{name} is called with async for"
    else:
        yield f"{name} is called directly"
    parameters = [one for one in inspect.signature(function).parameters.values() if one.name != "self"]
    for index, parameter in enumerate(parameters):
        if parameter.kind in (parameter.VAR_POSITIONAL, parameter.VAR_KEYWORD):
            yield f"{name} takes {parameter.kind.description} arguments"
            continue
        if parameter.kind != parameter.KEYWORD_ONLY:
            yield f"{name} takes {parameter.name} at index {index}"
        if parameter.kind != parameter.POSITIONAL_ONLY:
            yield f"{name} takes {parameter.name} by name"
        if parameter.default is parameter.empty:
            yield f"{name}{NEEDS}{parameter.name}"
        elif isinstance(parameter.default, int | float | str | tuple | None):
            yield f"{name} has the default {parameter.name}={parameter.default!r}"


def _members(cls: type) -> set[str]:
    # Only an instance has the attributes that a constructor sets.
    names = set(dir(penstock.PenstockError(0, {}) if cls is penstock.PenstockError else cls))
    if dataclasses.is_dataclass(cls):
        names |= {field.name for field in dataclasses.fields(cls)}
    if issubclass(cls, Exception):
        names -= set(dir(Exception))
    return {name for name in names if not name.startswith("_")}


def _uses(name: str, value: object) -> Iterator[str]:
    yield name
    if callable(value):
        yield from _calls(name, value)
    else:
        yield f"{name} is a value"
    if isinstance(value, type):
        yield from (f"{name} extends {base.__name__}" for base in value.__mro__[1:-1])
        for member in _members(value):
            yield from _uses(f"{name}.{member}", getattr(value, member, None))


def _breaks(released: Iterable[str], today: Iterable[str]) -> list[str]:
    """Returns what is gone, and the arguments that a released function has begun to require."""
    before, now = set(released), set(today)
    gone = [f"gone: {line}" for line in before - now if NEEDS not in line]
    needed = [f"new: {line}" for line in now - before if line.partition(NEEDS)[0] in before]
    return sorted(gone + needed)


class ReleasedTest(unittest.TestCase):
    def test_should_keep_what_programs_use_of_the_release(self) -> None:
        today = sorted(line for name in penstock.__all__ for line in _uses(name, getattr(penstock, name)))
        if target := os.environ.get("PENSTOCK_RELEASED_WRITE"):
            Path(target).write_text("\n".join(today) + "\n")

        self.assertEqual(_breaks(RELEASED.read_text().splitlines(), today), [])

    def test_should_tell_a_break_from_an_addition(self) -> None:
        released = list(_uses("f", lambda a, b=1: None))

        self.assertEqual(_breaks(released, _uses("f", lambda a=0, b=1, c=2: None)), [])
        self.assertEqual(_breaks(released, _uses("f", lambda a, b=1, *, c: None)), ["new: f needs c"])
        self.assertEqual(_breaks(released, _uses("f", lambda a, *, b=1: None)), ["gone: f takes b at index 1"])
        self.assertEqual(_breaks(released, _uses("f", lambda a, b=2: None)), ["gone: f has the default b=1"])
