"""routes.py must reach every route, count every failure, and compare the right figures."""

import json
import re
import unittest

from route_loads import CROWD_READS, OTHERS, parse_gets, paths
from routes import Series, table, turns
from store import TOYCTL

OPENAPI = TOYCTL.parents[1] / "services/frontend/src/main/resources/toystore/frontend/openapi.yaml"


class RoutesTest(unittest.TestCase):
    def test_every_public_route_has_a_workload(self):
        workloads = [*OTHERS, *(f"GET {path}" for path in CROWD_READS.values()), "POST /orders"]
        routes, path = [], ""
        for line in OPENAPI.read_text(encoding="utf-8").partition("\ncomponents:")[0].split("\n"):
            if found := re.fullmatch(r"  ['\"]?(/[^'\"]*)['\"]?:", line):
                path = found[1]
            elif found := re.fullmatch(r"    (get|post|put|patch|delete):", line):
                routes.append(f"{found[1].upper()} {path}")

        self.assertIn("POST /checkouts/{id}/confirm", routes)
        for route in routes:
            pattern = re.sub(r"{\w+}", "[^/]+", route) + "([? ].*)?"
            self.assertTrue(any(re.fullmatch(pattern, each) for each in workloads), route)

    def test_each_store_gets_the_same_thousands_of_paths(self):
        chosen = paths("/orders/{order}", {"order": range(200_000), "code": []})

        self.assertGreater(len(set(chosen)), 9_000)
        self.assertEqual(chosen, paths("/orders/{order}", {"order": range(200_000)}))

    def test_errors_are_counted_and_are_no_throughput(self):
        run = parse_gets(json.dumps({"answers": 900, "measured": 700, "us": 2_000_000,
                                     "refused": 100, "lost": 3, "p50_us": 1, "p99_us": 2}))

        self.assertEqual((run.done, run.per_second, run.failed), (800, 300, 103))

    def test_every_second_pair_reverses_the_order(self):
        self.assertEqual(turns(2, 3), [0, 1, 1, 0, 0, 1])

    def test_ratio_is_the_median_of_the_pairs_and_above_one_if_the_second_is_faster(self):
        text = table({"poll": [Series([100, 200, 400]), Series([300, 200, 1600], failed=7)],
                      "export": [Series([20]), Series([10])]}, ["old", "new"])

        self.assertIn("| poll | 200/s | 300/s | 3.00 (1.00 to 4.00) |  | 0; 7 |", text)
        self.assertIn("| export | 20.00 s | 10.00 s | 2.00 (2.00 to 2.00) |", text)

    def test_run_without_a_success_gives_no_ratio(self):
        text = table({"checkout": [Series([0]), Series([5])]}, ["old", "new"])

        self.assertIn("| 0/s | 5/s | a run had no success |", text)
