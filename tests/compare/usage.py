"""Reads from /proc what processes and the machine have used; see proc(5)."""

import os
import pathlib
import re
import time
from collections.abc import Iterable

TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
# Idle stores write a little too, for example when they renew leases.
QUIET_BYTES_PER_SECOND = 4 << 20
REST_STEP_S = 0.25
REST_LIMIT_S = 20


def parse_stat(text: str) -> tuple[int, int]:
    """Returns the parent of a process, and the CPU ticks of it and of its ended children."""
    # The name of the program is in parentheses, and may contain any character.
    fields = text.rpartition(")")[2].split()
    return int(fields[1]), sum(map(int, fields[11:15]))


def cpu_seconds(pids: Iterable[int]) -> float:
    """Returns the CPU time that these processes and their children have used."""
    wanted = set(pids)
    total = 0
    for file in pathlib.Path("/proc").glob("[0-9]*/stat"):
        try:
            parent, ticks = parse_stat(file.read_text(encoding="utf-8", errors="replace"))
        except OSError:
            continue  # the process has ended
        if parent in wanted or int(file.parent.name) in wanted:
            total += ticks
    return total / TICKS_PER_SECOND


def memory_mb(pids: Iterable[int]) -> float:
    """Returns the total proportional set size (PSS) of these processes."""
    return sum(
        int(kb) for pid in pids
        for kb in re.findall(r"(?m)^Pss:\s+(\d+) kB",
                             pathlib.Path(f"/proc/{pid}/smaps_rollup").read_text())) / 1024


def core_ticks() -> tuple[int, int]:
    """Returns the steal time and the total time of all cores since the machine started.

    Steal time is the time in which a virtual core had work, but its host did not run it.
    """
    with open("/proc/stat", encoding="ascii") as file:
        ticks = [int(field) for field in file.readline().split()[1:9]]
    return ticks[7], sum(ticks)


def written_bytes() -> int:
    return 1024 * int(pathlib.Path("/proc/vmstat").read_text().split("pgpgout ")[1].split()[0])


def rest() -> None:
    """Waits until the disk is quiet, so that no system pays for the writes of another."""
    deadline = time.monotonic() + REST_LIMIT_S
    while time.monotonic() < deadline:
        os.sync()
        before = written_bytes()
        time.sleep(REST_STEP_S)
        os.sync()
        if written_bytes() - before < QUIET_BYTES_PER_SECOND * REST_STEP_S:
            return
