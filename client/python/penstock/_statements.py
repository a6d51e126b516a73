"""Tells from the text of an SQL statement what it means for the context of its transaction."""

import re
from enum import Enum, auto

_GAP = r"(?:\s|--[^\n]*\n|/\*(?:[^*]|\*(?!/))*\*/)"
_FIRST_WORD = re.compile(rf"(?:{_GAP}|\()*(\w+)")
_SAVEPOINT = re.compile(
    r'(?:savepoint|release|rollback(?:\s+(?:work|transaction))?\s+to)(?:\s+savepoint)?\s+"?([\w$]+)', re.IGNORECASE
)
_NOT_CODE = re.compile(r"""'[^']*'|"[^"]*"|--[^\n]*|/\*.*?\*/""", re.DOTALL)
# The parenthesis tells a statement inside or after a WITH from the FOR UPDATE of a query.
_INNER_WRITE = re.compile(r"[()]\s*(?:insert\s+into|delete\s+from|merge\s+into|update\s[^()]*\bset)\b", re.IGNORECASE)
_CONTEXT_PREFIXES = ("penstock:context", "sequin:transaction_annotations.")


class Effect(Enum):
    NONE = auto()
    WRITE = auto()
    CALL = auto()
    """It may write, and it may also commit, which Postgres forbids inside a transaction block."""
    OWN_CONTEXT = auto()
    SAVEPOINT = auto()
    RELEASE = auto()
    ROLLBACK = auto()


_BY_FIRST_WORD = {
    **dict.fromkeys(("insert", "update", "delete", "merge", "truncate"), Effect.WRITE),
    **dict.fromkeys(("call", "do"), Effect.CALL),
    "savepoint": Effect.SAVEPOINT,
    "release": Effect.RELEASE,
    "rollback": Effect.ROLLBACK,
}


def effect_of(sql: str, parameters: object) -> Effect:
    first = _FIRST_WORD.match(sql)
    word = first[1].lower() if first else ""
    if word in _BY_FIRST_WORD:
        return _BY_FIRST_WORD[word]
    if word in ("select", "with") and "pg_logical_emit_message" in sql.lower():
        text = f"{sql} {parameters}"
        return Effect.OWN_CONTEXT if any(prefix in text for prefix in _CONTEXT_PREFIXES) else Effect.WRITE
    return Effect.WRITE if word == "with" and _INNER_WRITE.search(_NOT_CODE.sub(" ", sql)) else Effect.NONE


def savepoint_of(sql: str) -> str | None:
    name = _SAVEPOINT.search(sql)
    return name[1].lower() if name else None
