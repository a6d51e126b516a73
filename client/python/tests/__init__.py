"""`python3 -m unittest` runs the tests that need no cluster. The tests of `cluster-tests` start the other modules."""
