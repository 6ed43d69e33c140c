#!/usr/bin/env python3
"""500 buyers join a queue while a deployed store of this checkout rehearses.

    rehearsal.py builtin|ratis [NEIGHBOURS]

NEIGHBOURS endless loops begin during the rehearsal, just before the buyers, because none would
begin beside them. The exit code is 1 after an error, an election or "not ready".
"""

import datetime
import pathlib
import sys
import tempfile
import time

from busy import neighbours
from buyers import Buyers, reservation
from opening import FEW
from processes import CompareError, interrupt_once, started
from store import PLENTY, DeployedBuiltinStore, DeployedRatisStore, DeployedStore
from watch import watched

STORES = {"builtin": DeployedBuiltinStore, "ratis": DeployedRatisStore}
# After so many requests, the rehearsal has all its buyers.
UNDER_WAY = 2_000
LIMIT_S = 240
# Long enough for a paused rehearsal to end.
AFTERWARDS_S = 20


def await_rehearsal(store: DeployedStore) -> None:
    deadline, states = time.monotonic() + LIMIT_S, []
    while time.monotonic() < deadline:
        states = store.status()["rehearsals"]
        if any(each["phase"] == "running" and each["requests"] >= UNDER_WAY for each in states):
            return
        time.sleep(5)
    raise CompareError(f"no rehearsal is under way after {LIMIT_S} s: {states}")


def join_queue(store: DeployedStore, loops: int) -> bool:
    """Prints what the buyers and the store have seen, and returns whether all went well."""
    store.toyctl("pool", "add", "Hall", "--quantity=1000", "--queue",
                 "--opens-at=9999-01-01T00:00:00Z")
    store.toyctl("product", "add", "Seat", "--price=25", f"--quantity={PLENTY}", "--uses=Hall")
    requests = [reservation(store.port, "Seat", store.headers, wait=True) for _ in range(FEW)]
    opens = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(minutes=9)
    with watched(store) as symptoms:
        store.toyctl("pool", "set", "Hall", "--opens-at", opens.isoformat(timespec="seconds"))
        await_rehearsal(store)
        with neighbours(loops):
            burst = Buyers(store.port).send(requests, LIMIT_S)
            time.sleep(AFTERWARDS_S)
    print(burst, symptoms, sep="\n")
    print(*(line for line in store.toyctl("events").splitlines() if "rehears" in line), sep="\n")
    return burst.done == FEW and not (burst.failed or burst.refused or symptoms.elections
                                      or symptoms.not_ready)


def main(arguments: list[str]) -> int:
    interrupt_once()
    engine, loops, *rest = [*arguments, "0", "0"]
    if engine not in STORES or not loops.isdecimal() or len(rest) > 2:
        sys.exit(__doc__)
    with (tempfile.TemporaryDirectory(prefix="rehearsal-") as directory,
          started(STORES[engine](pathlib.Path(directory))) as store):
        return 0 if join_queue(store, int(loops)) else 1


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except (CompareError, OSError) as error:
        sys.exit(f"rehearsal.py: {error}")
