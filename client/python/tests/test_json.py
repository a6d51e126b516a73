import unittest
from decimal import Decimal

from penstock._json import parse


class JsonTest(unittest.TestCase):
    def test_should_keep_numbers_exact(self) -> None:
        long, vast = "9" * 5_000, "1e" + "9" * 30

        numbers = parse(f"[9007199254740993, 0.10, 1e400, {long}, {vast}]".encode())

        self.assertEqual(list(map(str, numbers)), ["9007199254740993", "0.10", "1E+400", long, vast])
        self.assertEqual(parse(f"[0.10, {vast}]".encode()), [Decimal("0.10"), vast])

    def test_should_read_any_depth(self) -> None:
        depth = 100_000

        value = parse(b'{"a": [' * depth + b'{"]": "\\"{", "b": [0.1, null, true, {}]}' + b"]}" * depth)

        for _ in range(depth):
            [value] = value["a"]
        self.assertEqual(value, {"]": '"{', "b": [Decimal("0.1"), None, True, {}]})
