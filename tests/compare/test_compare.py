"""Tests the arithmetic of the comparison."""

import contextlib
import io
import os
import signal
import subprocess
import sys
import threading
import unittest
from unittest import mock

import compare
import growth
import load
import phases
import usage
from load import Measurement
from processes import CompareError, System, paused
from report import ETCD, STORE, WARM, Ratio, Results

WRK = """Running 2s test @ http://127.0.0.1:1/
  Latency Distribution
     50%  750.00us
     99%    1.50s
  1000 requests in 2.00s, 1.00MB read
  Socket errors: connect 1, read 2, write 0, timeout 4
  Non-2xx or 3xx responses: 100
Requests/sec:    500.00
"""


def results_of(ours, theirs):
    results = Results()
    for name, rates in (((STORE, "purchase"), ours), (ETCD, theirs)):
        for rate in rates:
            results.add((*name, WARM, 64), Measurement(rate, rate, 1, 1000 / rate, 0))
    return results


def result_of(results, figure):
    return next(row["result"] for row in results.targets() if row["figure"].startswith(figure))


class ArgumentsTest(unittest.TestCase):
    def test_wrong_argument_is_explained(self):
        for argument, expected in (("--only=", "names no phase"),
                                   ("--connections=64,x", "'x' is no whole number"),
                                   ("--seconds=3s", "'3s' is no whole number"),
                                   ("--rounds=0", "'0' is no whole number")):
            with (mock.patch.object(sys, "argv", ["compare.py", argument]),
                  contextlib.redirect_stderr(io.StringIO()) as errors):
                self.assertRaises(SystemExit, compare.parse_arguments)
            self.assertIn(expected, errors.getvalue())


class LoadTest(unittest.TestCase):
    def test_failed_reads_are_no_throughput(self):
        self.assertEqual(load.parse_wrk(WRK), Measurement(900, 450, 0.75, 1500, 107))

    def test_only_what_the_script_counts_is_throughput(self):
        line = '{"done":300,"failed":7,"us":2000000,"p50_us":750,"p99_us":9000}\n'
        self.assertEqual(load.parse_script(WRK + line), Measurement(300, 150, 0.75, 9, 7))

    def test_missing_result_is_an_error(self):
        self.assertRaises(CompareError, load.parse_script, WRK)
        self.assertRaises(CompareError, load.parse_wrk, "unable to connect")

    def test_percentiles(self):
        self.assertEqual(load.percentile_of(list(range(101)), 99), 99)
        self.assertIsNone(load.percentile_of([5], 50))

    def test_cpu_time_includes_the_rest_but_steal_time_does_not(self):
        used = {"cpu": 10, "ticks": (5, 1000)}
        system = mock.Mock()
        system.measure.side_effect = lambda *_: (
            used.update(cpu=11, ticks=(15, 1200)) or Measurement(20_000, 4000, 1, 2, 0))
        with mock.patch.multiple(usage, cpu_seconds=lambda _: used["cpu"],
                                 core_ticks=lambda: used["ticks"],
                                 rest=lambda: used.update(cpu=12, ticks=(99, 2000))):
            measured = load.with_usage(system, "purchase", 64, 5)
        self.assertEqual((measured.cpu_us, measured.steal), (100, 5))


class UsageTest(unittest.TestCase):
    def test_name_of_a_program_may_look_like_fields(self):
        self.assertEqual(
            usage.parse_stat("7 (a) S 1 (b) S 42 7 7 0 -1 0 9 9 9 9 1 20 300 4000 20 0"),
            (42, 4321))

    def test_ended_children_count(self):
        before = usage.cpu_seconds([os.getpid()])
        subprocess.run([sys.executable, "-c",
                        "import time\nwhile time.process_time() < 0.2: pass"], check=True)
        self.assertGreater(usage.cpu_seconds([os.getpid()]) - before, 0.15)

    def test_rest_lasts_until_the_disk_is_quiet(self):
        written = iter([0, 9 << 20, 9 << 20, 18 << 20, 18 << 20, 18 << 20, "unread"])
        with mock.patch.object(usage, "written_bytes", lambda: next(written)), \
                mock.patch("os.sync"), mock.patch("time.sleep"):
            usage.rest()
        self.assertEqual(list(written), ["unread"])


class PauseTest(unittest.TestCase):
    def test_processes_continue_after_a_failure(self):
        with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as process:
            system = mock.Mock(pids=lambda: [process.pid])
            with self.assertRaises(CompareError), paused([system]):
                self.assertEqual(os.waitid(os.P_PID, process.pid, os.WSTOPPED).si_status,
                                 signal.SIGSTOP)
                raise CompareError()
            continued = os.waitid(os.P_PID, process.pid, os.WCONTINUED | os.WNOHANG)
            process.kill()
        self.assertIsNotNone(continued)


class GrowthTest(unittest.TestCase):
    def test_purchase_that_outlasts_verify_counts_in_full(self):
        clock, buying = [0], threading.Event()

        def buy():
            buying.set()
            clock[0] += 7
            return False

        store = mock.Mock(buy=buy, toyctl=lambda *_, **__: buying.wait(60))
        with mock.patch.object(growth, "time", mock.Mock(monotonic=lambda: clock[0])):
            self.assertRegex(growth.verify(store), r"took 7000 ms, [1-9]\d* failed")


class ReportTest(unittest.TestCase):
    def test_ratio_is_the_median_of_pairs(self):
        results = results_of([10, 40, 90], [10, 80, 30])
        self.assertEqual(results.ratio(Ratio((STORE, "purchase"), ETCD)), 1)
        self.assertEqual(results_of([10], [40]).ratio(Ratio((STORE, "purchase"), ETCD, "p99")), 4)

    def test_floor_counts_as_met(self):
        self.assertEqual(result_of(results_of([150], [100]), "purchases / etcd"), "met")
        self.assertEqual(result_of(results_of([149], [100]), "purchases / etcd"), "missed")
        self.assertEqual(result_of(results_of([150], []), "purchases / etcd"), "not measured")

    def test_upper_limit_applies_only_to_a_full_store(self):
        results = Results()
        for size, remark, expected in ((300, None, "met"), (301, None, "missed"),
                                       (1, "only 5 orders", "only 5 orders")):
            results.set_figure("bytes, store", size, remark)
            self.assertEqual(result_of(results, "bytes"), expected)

    def test_every_second_round_is_reversed(self):
        store, peer = System(), System()
        store.workloads, peer.workloads = ("purchase", "checkout"), ("checkout", "purchase")
        expected = [(store, "purchase"), (peer, "purchase"),
                    (store, "checkout"), (peer, "checkout")]
        self.assertEqual(phases.turns([store, peer], 0), expected)
        self.assertEqual(phases.turns([store, peer], 1), expected[::-1])
