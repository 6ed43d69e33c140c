"""JSON over HTTP, for the three programs of this store."""

import http.client
import json
import os
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import unquote

Answer = tuple[int, Any]  # a status and a JSON value
Route = Callable[[str, list[str], Any], Answer]  # gets the method, the path's parts and the body


class NoAnswer(Exception):
    """The other program is down, or has died before it answered."""


def error(status: int, message: str) -> Answer:
    return status, {"error": {"code": status, "message": message}}


def setting(name: str) -> int:
    return int(os.environ[name])


def replica_ports() -> list[int]:
    """The ports of the order replicas, from the highest id to the lowest."""
    return [int(port) for port in reversed(os.environ["REPLICAS"].split())]


def call(port: int, method: str, path: str, body: Any = None) -> Answer:
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=20)
    try:
        connection.request(method, path, None if body is None else json.dumps(body).encode())
        response = connection.getresponse()
        return response.status, json.loads(response.read())
    except (OSError, http.client.HTTPException, ValueError) as cause:
        raise NoAnswer(f"port {port}: {cause}") from cause
    finally:
        connection.close()


def serve(port: int, route: Route) -> None:
    """Answers each request in a thread of its own, until the process is killed."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            status, value = self.answer()
            text = json.dumps(value).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(text)))
            self.end_headers()
            self.wfile.write(text)

        do_POST = do_GET

        def answer(self) -> Answer:
            try:
                text = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                body = json.loads(text) if text else None
            except ValueError:
                return error(400, "the body is not JSON")
            parts = [unquote(part) for part in self.path.strip("/").split("/")]
            try:
                return route(self.command, parts, body)
            except NoAnswer as cause:
                return error(503, str(cause))

    class Server(ThreadingHTTPServer):
        request_queue_size = 128

    Server(("127.0.0.1", port), Handler).serve_forever()
