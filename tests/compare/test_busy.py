"""Tests the arithmetic and the arguments of busy.py, and the table of one_server.py."""

import contextlib
import io
import unittest

import busy
import one_server


class BusyTest(unittest.TestCase):
    def test_pause_includes_the_start_and_the_end(self):
        self.assertEqual(busy.longest_pause([], 10, 50), 40)
        self.assertEqual(busy.longest_pause([45, 40], 10, 50), 30)
        self.assertEqual(busy.longest_pause([11, 12], 10, 50), 38)
        self.assertEqual(busy.longest_pause([11, 55], 10, 50), 44)

    def test_one_server_has_the_worst_of_each_figure_and_ratios_within_a_run(self):
        runs = [{"one-server": {"memory, MB": own, "first 10 s": own},
                 "store": {"memory, MB": other, "first 10 s": other}}
                for own, other in ((100, 400), (300, 600), (200, 200))]
        self.assertEqual(one_server.table(runs).splitlines()[2:], [
            "| memory, MB | 200 (300) | 400 (600) | 0.5 (1) |",
            "| first 10 s | 200 (100) | 400 (200) | 0.5 (0.25) |"])

    def test_table_has_medians_worst_runs_and_ratios_within_a_run(self):
        store = [{"writes": writes, "errors": errors, "up on ratis, failed": errors > 0}
                 for writes, errors in ((100, 0), (300, 7), (200, 0))]
        # The last run was interrupted before etcd's turn.
        etcd = [{"writes": 100}, {"writes": 600}, {}]
        table = busy.table({"store": store, "other": [{}] * 3, "etcd": etcd})
        self.assertEqual(table.splitlines(), [
            "| median (worst) | store | etcd |",
            "| --- | --- | --- |",
            "| writes | 200 (100) | 350 (100) |",
            "| errors | 0 (7) |  |",
            "| up on ratis, failed | 1 of 3 |  |",
            "| writes / etcd's | 0.75 (0.5) |  |"])

    def test_wrong_argument_is_explained(self):
        for argument, expected in (("--neighbours=-1", "is no whole number"),
                                   ("--runs=0", "at least 1"),
                                   ("--only=idle", "invalid choice"),
                                   ("--against=/none", "root of a checkout")):
            with contextlib.redirect_stderr(io.StringIO()) as errors:
                self.assertRaises(SystemExit, busy.parse_arguments, [argument])
            self.assertIn(expected, errors.getvalue())
