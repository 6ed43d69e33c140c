"""Runs other programs, and ends them if the user interrupts the comparison."""

import contextlib
import os
import shlex
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator
from typing import Any

START_LIMIT_S = 60
STOP_LIMIT_S = 90
COMMAND_LIMIT_S = 600


class CompareError(Exception):
    """A system could not be started or measured."""


def progress(text):
    print(text, file=sys.stderr, flush=True)


def interrupt_once():
    """Makes the signals INT and TERM raise KeyboardInterrupt, but only once.

    Later signals are ignored, also by the programs that start later, so that they do not interrupt
    the clean-up.
    """
    def interrupt(*_):
        for each in (signal.SIGINT, signal.SIGTERM):
            signal.signal(each, signal.SIG_IGN)
        raise KeyboardInterrupt

    for each in (signal.SIGINT, signal.SIGTERM):
        signal.signal(each, interrupt)


def run(command, accepted=(0,), limit=COMMAND_LIMIT_S, **options):
    """Runs a command and returns its standard output.

    If the comparison is interrupted, or if the command takes longer than the limit in seconds, the
    command receives the signal TERM and can clean up before this function raises.
    """
    process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                               stderr=subprocess.PIPE, text=True, **options)
    try:
        output, errors = process.communicate(timeout=limit)
    except BaseException as e:
        end([process])
        if isinstance(e, subprocess.TimeoutExpired):
            raise CompareError(f"{shlex.join(map(str, command))} took longer than {limit} s") from e
        raise
    if process.returncode not in accepted:
        raise CompareError(f"{shlex.join(map(str, command))} failed with {process.returncode}:\n"
                           f"{(output + errors)[-2000:]}")
    return output


def end(processes):
    """Ends processes with the signal TERM, or with KILL if they do not end in time."""
    for process in processes:
        process.terminate()
    for process in processes:
        try:
            process.communicate(timeout=STOP_LIMIT_S)
        except subprocess.TimeoutExpired:
            process.kill()
            process.communicate()


class System:
    """A system that can be measured. Its data are in the directory that its constructor receives."""

    name = ""
    # The workloads that measure() knows. The first one is the system's plain write, if it has one.
    workloads: tuple[str, ...] = ()
    # Programs without which the system cannot start.
    programs: tuple[str, ...] = ()
    # The time from the start of the first command to the first answer.
    start_seconds = None

    def prepare(self):
        """Does what is necessary only once on a machine, and is no part of a start."""

    def start(self):
        """Starts the system, and returns when it has answered a first request."""
        raise NotImplementedError

    def stop(self):
        """Stops whatever runs, also after a start that failed."""
        raise NotImplementedError

    def measure(self, workload: str, connections: int, seconds: int) -> Any:
        """Sends requests as fast as the system answers, and returns a Measurement."""
        raise NotImplementedError

    def pids(self) -> list[int]:
        """Returns the system's processes, without their children."""
        raise NotImplementedError

    def version(self) -> str | None:
        return None

    def fill(self, orders: int) -> None:
        """Stores at least this number of orders, if the system has orders."""

    def bytes_per_order(self) -> float | None:
        """Returns the size of one copy of the orders and their indexes, divided by their number."""
        return None


@contextlib.contextmanager
def started(system):
    """Starts a system, and stops it at the end, also if the start fails or is interrupted."""
    try:
        system.prepare()
        began = time.monotonic()
        system.start()
        system.start_seconds = time.monotonic() - began
        yield system
    finally:
        system.stop()


def send(systems: Iterable[System], number: signal.Signals) -> None:
    for pid in [pid for system in systems for pid in system.pids()]:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


@contextlib.contextmanager
def paused(systems: list[System]) -> Iterator[None]:
    """Pauses all processes of these systems, and lets them continue at the end."""
    try:
        send(systems, signal.SIGSTOP)
        yield
    finally:
        send(systems, signal.SIGCONT)


def free_ports(count):
    """Returns ports on which no process listens at this moment."""
    with contextlib.ExitStack() as stack:
        sockets = [stack.enter_context(socket.socket()) for _ in range(count)]
        for each in sockets:
            each.bind(("127.0.0.1", 0))
        return [each.getsockname()[1] for each in sockets]


def free_port_range(length):
    """Returns the first of several consecutive ports on which no process listens at this moment.

    The ports are below the range that the kernel uses for outgoing connections.
    """
    def is_free(port):
        try:
            with socket.create_server(("127.0.0.1", port)):
                return True
        except OSError:
            return False

    for first in range(14500, 30000, 500):
        if all(is_free(port) for port in range(first, first + length)):
            return first
    raise CompareError(f"found no {length} consecutive free ports")


def wait_until(what, condition):
    deadline = time.monotonic() + START_LIMIT_S
    while time.monotonic() < deadline:
        if condition():
            return
        time.sleep(0.02)
    raise CompareError(f"{what} is not ready after {START_LIMIT_S} s")
