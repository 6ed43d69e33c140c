"""Tests of the client that sends at fixed times, and of its search for causes."""

import http.server
import os
import threading
import unittest

import tail
from processes import CompareError


class Answers(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.keys.add(self.headers["Idempotency-Key"])
        self.wfile.write(f"HTTP/1.1 {self.path[1:]} X\r\nContent-Length: 2\r\n\r\n".encode())
        self.wfile.write(b"{}")


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 2 * tail.CONNECTIONS

    def handle_error(self, *_):
        pass  # the client hangs up after a failure


class TailTest(unittest.TestCase):
    def post(self, status, count):
        with Server(("127.0.0.1", 0), Answers) as server:
            server.keys = set()
            threading.Thread(target=server.serve_forever, args=(0.01,)).start()
            try:
                with tail.sampler([os.getpid()], tail.Suspects()) as sample:
                    url = f"http://127.0.0.1:{server.server_port}/{status}"
                    return tail.post_at_rate(url, [{}], 1_000_000, count, sample), server.keys
            finally:
                server.shutdown()

    def test_write_that_waits_for_a_connection_counts_from_its_due_time(self):
        spans, keys = self.post(200, 201)
        self.assertEqual((len(spans), len(keys)), (201, 201))
        self.assertAlmostEqual(max(spans)[0] - min(spans)[0], 200e-6, places=5)

    def test_failed_write_ends_the_measurement(self):
        self.assertRaisesRegex(CompareError, "503", self.post, 503, 1)

    def test_answer_is_complete_only_with_its_whole_body(self):
        for rest in (b"Content-Length: 2\r\n\r\n{}",
                     b"Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n"):
            answer = b"HTTP/1.1 200 OK\r\n" + rest
            self.assertEqual([end for end in range(len(answer) + 1)
                              if tail.is_complete(answer[:end])], [len(answer)])

    def test_collection_goes_before_the_compiler_and_short_work_is_no_cause(self):
        suspects = tail.Suspects([0, 1, 2, 3], [
            {**dict.fromkeys(tail.CAUSES, 0), "a collection": collection, "the compiler": compiler}
            for collection, compiler in ((0, 0), (0.5, 1), (0.6, 2), (0.7, 2.1))])
        self.assertEqual([suspects.cause_of((second + 0.1, second + 0.9)) for second in range(3)],
                         ["a collection", "the compiler", "other"])
