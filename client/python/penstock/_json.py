"""Reads all JSON that Postgres stores, exactly. A value that could not be read would hold up its whole response."""

import json
from contextlib import suppress
from decimal import Decimal, InvalidOperation
from typing import Any


def _fraction(text: str) -> Decimal | str:
    try:
        return Decimal(text)
    except InvalidOperation:  # The exponent has more than 18 digits.
        return text


def _integer(text: str) -> int | Decimal:
    try:
        return int(text)
    except ValueError:  # Python neither reads nor prints an int of more than 4,300 digits.
        return Decimal(text)


_DECODER = json.JSONDecoder(parse_float=_fraction, parse_int=_integer)
# This one calls no Python code, and raises for a number that only the other can read.
_QUICK_DECODER = json.JSONDecoder(parse_float=Decimal)


def parse(body: bytes) -> Any:
    text = body.decode()
    with suppress(ValueError, InvalidOperation, RecursionError):
        return _QUICK_DECODER.decode(text)
    try:
        return _DECODER.decode(text)
    except RecursionError:
        return _parse_without_recursion(text)


def _parse_without_recursion(text: str) -> Any:
    # Each open array has its items here, and each open object its names and values in turn.
    levels: list[list[Any]] = [[]]
    index = 0
    while index < len(text):
        character, end = text[index], index + 1
        if character in "[{":
            levels.append([])
        elif character in "]}":
            items = levels.pop()
            levels[-1].append(items if character == "]" else dict(zip(items[::2], items[1::2], strict=True)))
        elif character not in ",: \t\r\n":
            value, end = _DECODER.raw_decode(text, index)
            levels[-1].append(value)
        index = end
    [[result]] = levels
    return result
