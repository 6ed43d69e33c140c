"""Collects the results of all measurements, and compares them with the targets of the store."""

import dataclasses
import statistics

COLD_1, COLD_2, WARM, GROWN = "cold 1", "cold 2", "warm", "growth"
STORE, BUILTIN, RATIS = "store", "deployed-builtin", "deployed-ratis"
ETCD = ("etcd", "put")


@dataclasses.dataclass(frozen=True)
class Ratio:
    """A column of one system and workload, divided by that of another one."""

    ours: tuple[str, str]
    theirs: tuple[str, str]
    column: str = "per_second"
    when: str = WARM
    connections: int = 64


@dataclasses.dataclass(frozen=True)
class Target:
    """What a figure must reach (the floor), and what it should reach (the goal).

    The source is the name of a figure, or a ratio. The median of the rounds must reach the floor,
    or else every round.
    """

    text: str
    source: str | Ratio
    floor: float
    goal: float | None = None
    at_most: bool = False
    unit: str = ""
    every_round: bool = False

    def is_met(self, value):
        return value <= self.floor if self.at_most else value >= self.floor


def at_most(text, source, floor, goal=None, unit=""):
    return Target(text, source, floor, goal, True, unit)


def never(text: str, source: str) -> Target:
    return Target(text, source, 0, 0, at_most=True, every_round=True)


def through(proxy: str, crowd: float, crowd_goal: float) -> tuple[Target, ...]:
    return (
        Target(f"reservations through {proxy} / directly, 500 connections", f"{proxy}, few", 0.7, 0.9),
        Target(f"3,000 connections through {proxy} / 500 directly", f"{proxy}, crowd", crowd, crowd_goal),
        never(f"failed requests through {proxy} in a round", f"{proxy}, failures"),
        *(at_most(f"p99 of a {kind} in a crowd at {proxy} / beside 500 direct buyers", f"{proxy}, {kind}", 3, 1)
          for kind in ("scan", "confirm")))


TARGETS = (
    Target("purchases / etcd", Ratio((STORE, "purchase"), ETCD), 1.5, 2.5),
    Target("purchases / purchases without a key", Ratio((STORE, "purchase"), (STORE, "keyless")), 0.85, 1),
    at_most("bytes for each order in one H2 file, under load", f"bytes, {STORE}", 300, 150),
    Target("deployed, built-in engine / etcd", Ratio((BUILTIN, "purchase"), ETCD), 1.1, 1.5),
    Target("deployed, Ratis / etcd", Ratio((RATIS, "purchase"), ETCD), 0.8, 1.2),
    at_most("p99, deployed, built-in engine / etcd", Ratio((BUILTIN, "purchase"), ETCD, "p99"), 2.5, 1.2),
    at_most("p99, deployed, Ratis / etcd", Ratio((RATIS, "purchase"), ETCD, "p99"), 2.5, 1.2),
    Target("checkouts / PostgreSQL", Ratio((STORE, "checkout"), ("postgres", "checkout")), 2, 5),
    Target("checkouts of one product / PostgreSQL", Ratio((STORE, "checkout-one"), ("postgres", "checkout-one")), 2, 5),
    Target("refusals / etcd", Ratio((STORE, "refusal"), ETCD), 3, 6),
    Target("purchases, large store / small store",
           Ratio(("large", "purchase"), (STORE, "purchase"), when=GROWN), 0.8, 1),
    at_most("memory of all nodes", f"memory, {STORE}", 750, 500, unit="MB"),
    Target("cached reads / nginx", Ratio((STORE, "read"), ("nginx", "read")), 0.55),
    Target("purchases / without the request log", Ratio((STORE, "purchase"), ("unlogged", "purchase")), 0.95, 1),
    Target("cached reads / without the request log", Ratio((STORE, "read"), ("unlogged", "read")), 0.95, 1),
    at_most("p99 of a cached read / nginx", Ratio((STORE, "read"), ("nginx", "read"), "p99"), 4, 3),
    Target("purchases / etcd, first 5 s", Ratio((STORE, "purchase"), ETCD, when=COLD_1, connections=16), 0.6, 0.8),
    Target("purchases / etcd, next 5 s", Ratio((STORE, "purchase"), ETCD, when=COLD_2, connections=16), 1, 1.2),
    at_most("p99.9 of purchases at half of the capacity", "open-loop p99.9", 100, unit="ms"),
    at_most("p99.9 / etcd, both at 500 writes a second", "p99.9 / etcd", 1, 0.5),
    at_most("`toyctl up` to the first purchase", "start", 3, 2, unit="s"),
    at_most("`toyctl status` while all cores are busy", "busy status", 1, unit="s"),
    at_most("time without a purchase at a kill of the leader, median of 300", "gap p50", 150, unit="ms"),
    at_most("time without a purchase at a kill of the leader, p99 of 300", "gap p99", 500, unit="ms"),
    Target("reservations in the first 10 s, 5,000 connections / 500", "opening, many / few", 0.8, 1),
    Target("warm reservations, 5,000 connections / 500", "warm, many / few", 0.8, 1),
    Target("reservations in the first 10 s / warm, 500 connections", "opening / warm", 0.3, 0.8),
    Target("the first 10 s after `opens_at`, 5,000 connections / 500", "announced, many / few", 0.8, 1),
    Target("the first 10 s after `opens_at` / warm, 500 connections", "announced / warm", 0.3, 0.8),
    at_most("TLS burst: first answer / nginx's last", "TLS, first", 2, 0.5),
    at_most("TLS burst: last answer / nginx's last", "TLS, last", 5, 2),
    never('"not ready" in the bursts of a round', "not ready"),
    never("failed health checks in the bursts of a round", "failed health checks"),
    never("elections in the bursts of a round", "elections"),
    never("lost leases in the bursts of a round", "lost leases"),
    Target("refused checkouts / reservations", "refusals / reservations", 1.5, 3),
    at_most("idle deployed store", "idle cores", 0.15, 0.05, unit="cores"),
    *through("Caddy", 0.6, 0.9),
    *through("nginx", 0.9, 1),
    Target("a new store's first 10 s through Caddy / warm directly", "Caddy, new", 0.2, 0.6),
)


def number(value, digits=2):
    return "–" if value is None else f"{value:,.{digits}f}"


def middle(values):
    known = [value for value in values if value is not None]
    return statistics.median(known) if known else None


class Results:
    """All results of one run of the comparison."""

    def __init__(self):
        self.runs = {}
        self.figures = {}
        self.remarks = {}
        self.details = {}

    def add(self, key, measurement):
        """Adds one run of a load generator. The key is (system, workload, when, connections)."""
        self.runs.setdefault(key, []).append(measurement)

    def set_figure(self, name, value, remark=None):
        """Sets a figure that has a target. With a remark, the target does not apply to the figure."""
        self.figures[name] = [value]
        self.remarks[name] = remark

    def add_round(self, name: str, value: float | None) -> None:
        """Adds one round's value of a figure that has a target, unless the round has none."""
        if value is not None:
            self.figures.setdefault(name, []).append(value)

    def table(self):
        """Returns the medians over all runs, the lowest and highest throughput, and each single run."""
        return {
            key: {
                "per_second": middle([m.per_second for m in runs]),
                "lowest": min(m.per_second for m in runs),
                "highest": max(m.per_second for m in runs),
                "p50_ms": middle([m.p50 for m in runs]),
                "p99_ms": middle([m.p99 for m in runs]),
                "cpu_us": middle([m.cpu_us for m in runs]),
                "failed": sum(m.failed for m in runs),
                "steal_percent": middle([m.steal for m in runs]),
                "runs": [dataclasses.asdict(m) for m in runs],
            }
            for key, runs in self.runs.items()
        }

    def ratios(self, ratio: Ratio) -> list[float]:
        """Returns the ratios within each round, which a slow minute disturbs least."""
        ours, theirs = ([getattr(run, ratio.column) for run in self.runs.get((*name, ratio.when, ratio.connections), ())]
                        for name in (ratio.ours, ratio.theirs))
        return [one / other for one, other in zip(ours, theirs) if one is not None and other]

    def targets(self):
        """Returns a row for each target: its text, floor, goal, the median and the worst round, and the result."""
        rows = []
        for target in TARGETS:
            source = target.source
            rounds = self.ratios(source) if isinstance(source, Ratio) else self.figures.get(source, [])
            value, worst = middle(rounds), (max if target.at_most else min)(rounds, default=None)
            if value is None:
                result = "not measured"
            else:
                is_met = target.is_met(worst if target.every_round else value)
                result = self.remarks.get(source) or ("met" if is_met else "missed")
            rows.append({"figure": target.text, "at_most": target.at_most, "floor": target.floor,
                         "goal": target.goal, "unit": target.unit, "measured": value, "result": result,
                         "worst": worst if len(rounds) > 1 else None, "rounds": rounds})
        return rows

    def as_json(self):
        return {
            "table": [{"system": system, "workload": workload, "when": when, "connections": connections, **row}
                      for (system, workload, when, connections), row in self.table().items()],
            "details": self.details,
            "targets": self.targets(),
        }

    def as_markdown(self):
        parts = [self._load_table(), self._detail_table(), self._target_table()]
        return "\n\n".join("\n".join(lines) for lines in parts if len(lines) > 2)

    def _load_table(self):
        lines = ["| workload | system | | connections | per second (lowest to highest) | p50 ms | p99 ms | CPU µs "
                 "| failed | steal % |", "|---|---|---|---|---|---|---|---|---|---|"]
        for (system, workload, when, connections), row in self.table().items():
            lines.append(
                f"| {workload} | {system} | {when} | {connections} | {number(row['per_second'], 0)} "
                f"({number(row['lowest'], 0)} to {number(row['highest'], 0)}) | {number(row['p50_ms'])} "
                f"| {number(row['p99_ms'])} | {number(row['cpu_us'], 0)} | {row['failed']} "
                f"| {number(row['steal_percent'], 0)} |")
        return lines

    def _detail_table(self):
        return ["| | |", "|---|---|"] + [f"| {name} | {value} |" for name, value in self.details.items()]

    def _target_table(self):
        def with_unit(value, unit):
            text = "" if value is None else f"{value:,.2f}".rstrip("0").rstrip(".")
            return f"{text} {unit}".strip() if text else ""

        lines = ["| figure | floor | goal | measured | worst round | |", "|---|---|---|---|---|---|"]
        for row in self.targets():
            limit = "at most" if row["at_most"] else "at least"
            lines.append(
                f"| {row['figure']} | {limit} {with_unit(row['floor'], row['unit'])} "
                f"| {with_unit(row['goal'], row['unit'])} | {with_unit(row['measured'], row['unit'])} "
                f"| {with_unit(row['worst'], row['unit'])} | {row['result']} |")
        return lines
