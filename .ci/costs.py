#!/usr/bin/env python3
"""Says where the time of .ci/run goes. The commands share a directory.

  costs.py watch DIRECTORY PID   notes each store that runs, until that process ends; then deletes
                                 the directory
  costs.py tests DIRECTORY       notes the time of each class in Maven's reports, and prints sums
  costs.py print DIRECTORY       prints the slowest classes, and each stage's minutes and stores

The file "stages" has a line for each stage: the second at which it began, and its name.
"""

import shutil
import sys
import time
import xml.etree.ElementTree as ElementTree
from collections import Counter
from pathlib import Path

SLOWEST = 20


def note(file: Path, number: float, name: str) -> None:
    with file.open("a", encoding="utf-8") as notes:
        print(number, name, file=notes)


def notes_in(file: Path) -> list[tuple[float, str]]:
    lines = file.read_text(encoding="utf-8").splitlines() if file.exists() else []
    return [(float(number), name) for number, _, name in (line.partition(" ") for line in lines)]


def running_stores(processes: Path) -> set[str]:
    """Returns the data directories of all nodes that run on this machine."""
    stores = set()
    for process in processes.iterdir():
        try:
            words = (process / "cmdline").read_bytes().split(b"\0")
        except OSError:
            continue
        is_node = any(word.startswith(b"-Djava.util.logging.manager=toystore") for word in words)
        if is_node and b"--data" in words:
            stores.add(repr(words[words.index(b"--data") + 1]))
    return stores


def watch(directory: Path, pid: str) -> None:
    seen: set[str] = set()
    while Path("/proc", pid).exists():
        for store in running_stores(Path("/proc")) - seen:
            seen.add(store)
            note(directory / "stores", time.time(), store)
        time.sleep(2)
    shutil.rmtree(directory)


def note_tests(directory: Path) -> None:
    total = dict.fromkeys(("tests", "failures", "errors", "skipped"), 0)
    for path in Path().glob("**/target/surefire-reports/TEST-*.xml"):
        suite = ElementTree.parse(path).getroot()
        for key in total:
            total[key] += int(suite.get(key, 0))
        note(directory / "classes", float(suite.get("time", "0").replace(",", "")),
             suite.get("name", ""))
    print("TESTS: " + ", ".join(f"{key} {value}" for key, value in total.items()))


def report(directory: Path, now: float) -> list[str]:
    stages = notes_in(directory / "stages")
    stores = [second for second, _ in notes_in(directory / "stores")]
    classes: Counter[str] = Counter()
    for seconds, name in notes_in(directory / "classes"):
        classes[name] += round(seconds)
    lines = ["", "seconds  the slowest classes, with their waits for other classes"]
    lines += [f"{seconds:7}  {name}" for name, seconds in classes.most_common(SLOWEST)]
    lines += ["", "minutes  stores  stage"]
    ends = [begin for begin, _ in stages[1:]] + [now]
    for (begin, name), end in [*zip(stages, ends), ((stages[0][0], "all"), now)]:
        started = sum(begin <= second < end for second in stores)
        lines.append(f"{(end - begin) / 60:7.1f}  {started:6}  {name}")
    return lines


def main() -> int:
    match sys.argv[1:]:
        case ["watch", directory, pid]:
            watch(Path(directory), pid)
        case ["tests", directory]:
            note_tests(Path(directory))
        case ["print", directory]:
            print(*report(Path(directory), time.time()), sep="\n")
        case _:
            print(__doc__, file=sys.stderr)
            return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())
