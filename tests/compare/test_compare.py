"""Tests the arithmetic of the comparison."""

import contextlib
import http.server
import io
import os
import resource
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import unittest
from unittest import mock

import buyers
import compare
import growth
import load
import opening
import phases
import usage
from load import Burst, Measurement
from processes import CompareError, System, paused
from report import ETCD, STORE, WARM, Ratio, Results
from watch import Symptoms, lost_leases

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


class BuyersTest(unittest.TestCase):
    def test_client_has_a_key_only_for_x25519(self):
        context = buyers.client_context()
        self.assertEqual(buyers.key_shares(context), [29])
        context.set_ecdh_curve("prime256v1")
        self.assertEqual(buyers.key_shares(context), [23])

    def test_response_is_complete_with_its_body(self):
        data = b"HTTP/1.1 503 Busy\r\nRetry-After: 3\r\nContent-Length: 2\r\n\r\n{}"
        for length in range(len(data)):
            self.assertIsNone(buyers.parse_response(data[:length]))
        self.assertEqual(buyers.parse_response(data), buyers.Response(503, 3, True))
        closing = data.replace(b"Retry-After: 3", b"Connection: close")
        self.assertEqual(buyers.parse_response(closing), buyers.Response(503, 1, False))

    @unittest.skipUnless(shutil.which("openssl"), "needs openssl to make a certificate")
    def test_buyer_repeats_a_request_with_its_key_until_it_succeeds(self):
        # None stands for a connection that ends without an answer.
        answers = [(503, "keep-alive"), (503, "close"), None, (500, "close"), (200, "close")]
        seen = []

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                self.rfile.read(int(self.headers["Content-Length"]))
                seen.append((self.headers["Idempotency-Key"], self.connection))
                self.close_connection = True
                if answer := answers.pop(0):
                    self.send_response_only(answer[0])
                    for header in (("Connection", answer[1]), ("Retry-After", 0),
                                   ("Content-Length", 0)):
                        self.send_header(*header)
                    self.end_headers()

        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        with tempfile.TemporaryDirectory() as directory:
            subprocess.run("openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout k -out c"
                           .split(), cwd=directory, check=True, capture_output=True)
            context.load_cert_chain(f"{directory}/c", f"{directory}/k")
        with (http.server.HTTPServer(("127.0.0.1", 0), Handler) as server,
              mock.patch.object(buyers, "PAUSE_S", 0)):
            server.socket = context.wrap_socket(server.socket, server_side=True)
            threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            burst = opening.tls_burst(server.server_port, (), 1)
            server.shutdown()
        self.assertEqual((burst.done, burst.refused, burst.failed), (1, 2, 2))
        self.assertEqual([len(set(column)) for column in zip(*seen)], [1, 4])

    def test_buyer_without_an_answer_makes_the_limit_the_last_time(self):
        with socket.create_server(("127.0.0.1", 0)) as silent:
            burst = buyers.Buyers(silent.getsockname()[1]).send([b"GET"], limit=0.05)
        self.assertEqual(burst, Burst(0.05, 0.05, (0,), 0, 0))


class OpeningTest(unittest.TestCase):
    def test_only_successes_within_the_time_count(self):
        line = ('{"done":%d,"failed":9,"refused":7,"first_ms":%d,"last_ms":%d,"each_second":[%s]}')
        for values, expected in (((9, 1500, 3050, "0,5,3,1"), Burst(1.5, 3, (0, 5, 3), 7, 2)),
                                 ((4, 250, 500, "4"), Burst(0.25, 0.5, (4, 0, 0), 7, 2)),
                                 ((0, 0, 0, ""), Burst(3, 3, (0, 0, 0), 7, 2))):
            self.assertEqual(load.parse_burst(WRK + line % values, 3), expected)

    def test_figures_of_a_round(self):
        bursts = {case: Burst(0, 10, (done, done), 0, 0) for case, done in (
            ("new, 500", 10), ("new, 5000", 4), ("warm, 500", 100), ("warm, 5000", 50),
            ("announced, 500", 60), ("announced, 5000", 54))}
        bursts.update(TLS=Burst(3, 7, (500,), 0, 0), nginx=Burst(0.1, 0.5, (500,), 0, 0))
        symptoms = [Symptoms(1, 0, [200, 503, None], 3), Symptoms(2, 1, [200], 1)]
        self.assertEqual(opening.figures(bursts, symptoms), {
            "opening, many / few": 0.4, "warm, many / few": 0.5, "opening / warm": 0.1,
            "announced, many / few": 0.9, "announced / warm": 0.6,
            "TLS, first": 6, "TLS, last": 14, "not ready": 3, "failed health checks": 2,
            "elections": 1, "lost leases": 4})
        self.assertIsNone(opening.figures(bursts, [Symptoms()])["lost leases"])
        results = Results()
        for name, value in opening.figures(bursts, symptoms).items():
            results.add_round(name, value)
        self.assertEqual(sum(row["result"] == "missed" for row in results.targets()), 9)

    def test_lost_leases_are_read_from_the_metrics(self):
        name = b"toystore_cache_leases_lost_total"
        self.assertEqual(lost_leases(b"# HELP %s Leases.\n%s 2.0\n" % (name, name)), 2)
        self.assertIsNone(lost_leases(b"toystore_can_buy 1.0\n"))

    def test_median_decides_unless_a_thing_must_never_happen(self):
        results = Results()
        for cores, not_ready in ((0.1, 0), (0.5, 1), (0.12, 0)):
            results.add_round("idle cores", cores)
            results.add_round("not ready", not_ready)
        self.assertIn("| at most 0.15 cores | 0.05 cores | 0.12 cores | 0.5 cores | met |",
                      results.as_markdown())
        self.assertEqual(result_of(results, '"not ready"'), "missed")

    def test_low_limit_of_open_files_is_raised_or_explained(self):
        with mock.patch.object(resource, "setrlimit") as setrlimit:
            with mock.patch.object(resource, "getrlimit", return_value=(1024, 4096)):
                self.assertRaisesRegex(CompareError, "ulimit", opening.allow_connections)
            with mock.patch.object(resource, "getrlimit", return_value=(1024, 9000)):
                opening.allow_connections()
        setrlimit.assert_called_once_with(resource.RLIMIT_NOFILE, (6000, 9000))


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
    def test_ratios_are_those_of_pairs(self):
        results = results_of([10, 40, 90], [10, 80, 30])
        self.assertEqual(results.ratios(Ratio((STORE, "purchase"), ETCD)), [1, 0.5, 3])
        row = results.targets()[0]
        self.assertEqual((row["measured"], row["worst"]), (1, 0.5))
        self.assertEqual(results_of([10], [40]).ratios(Ratio((STORE, "purchase"), ETCD, "p99")),
                         [4])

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
