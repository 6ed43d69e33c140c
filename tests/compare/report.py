"""Collects the results of all measurements, and compares them with the targets of the store."""

import dataclasses
import statistics

COLD_1, COLD_2, WARM = "cold 1", "cold 2", "warm"
RATIOS = (("store-purchase", "etcd-put"), ("store-purchase", "postgres-buy"), ("store-read", "nginx-static"),
          ("store-purchase", "ratis-purchase"), ("store-purchase", "standard-purchase"))


@dataclasses.dataclass(frozen=True)
class Target:
    """What a figure must reach (the floor), and what it should reach (the goal).

    The source is the name of a figure, or the other system, the time, the number of connections and
    the column of a ratio.
    """

    text: str
    source: str | tuple
    floor: float
    goal: float | None = None
    at_most: bool = False
    unit: str = ""

    def is_met(self, value):
        return value <= self.floor if self.at_most else value >= self.floor


def at_most(text, source, floor, goal=None, unit=""):
    return Target(text, source, floor, goal, True, unit)


TARGETS = (
    Target("purchases/s / etcd, 16 connections, first 5 s", ("etcd-put", COLD_1, 16, "per_second"), 0.6, 0.8),
    Target("purchases/s / etcd, 16 connections, seconds 5–10", ("etcd-put", COLD_2, 16, "per_second"), 1.0, 1.2),
    Target("purchases/s / etcd, 1 connection", ("etcd-put", WARM, 1, "per_second"), 0.85, 1.0),
    Target("purchases/s / etcd, 16 connections", ("etcd-put", WARM, 16, "per_second"), 1.3, 1.5),
    Target("purchases/s / etcd, 64 connections", ("etcd-put", WARM, 64, "per_second"), 1.6, 2.0),
    Target("purchases/s / PostgreSQL, 64 connections", ("postgres-buy", WARM, 64, "per_second"), 3.5, 5.0),
    at_most("p99 of a purchase / etcd, 16 connections", ("etcd-put", WARM, 16, "p99_ms"), 1.5, 1.2),
    at_most("p99 of a purchase / etcd, 64 connections", ("etcd-put", WARM, 64, "p99_ms"), 1.5, 1.2),
    at_most("p99 of a cached read / nginx, 64 connections", ("nginx-static", WARM, 64, "p99_ms"), 4, 3),
    Target("cached reads/s / nginx, 64 connections", ("nginx-static", WARM, 64, "per_second"), 0.55),
    at_most("p99.9 of purchases at half of the capacity", "open-loop p99.9", 100, unit="ms"),
    at_most("`toyctl up` to the first purchase", "start", 3, 2, unit="s"),
    at_most("memory of all nodes after 1,000,000 purchases", "memory", 600, unit="MB"),
    at_most("`toyctl status` while all cores are busy", "busy status", 1, unit="s"),
    at_most("time without a purchase at a kill of the leader, median of 300", "gap p50", 150, unit="ms"),
    at_most("time without a purchase at a kill of the leader, p99 of 300", "gap p99", 500, unit="ms"),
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

    def add(self, name, when, connections, measurement):
        """Adds the result of one run of a load generator."""
        self.runs.setdefault((name, when, connections), []).append(measurement)

    def set_figure(self, name, value, remark=None):
        """Sets a figure that has a target. With a remark, the target does not apply to the figure."""
        self.figures[name] = value
        self.remarks[name] = remark

    def table(self):
        """Returns the medians over all runs, the lowest and highest throughput, and each single run."""
        return {
            key: {
                "per_second": middle([m.per_second for m in runs]),
                "lowest": min(m.per_second for m in runs),
                "highest": max(m.per_second for m in runs),
                "p50_ms": middle([m.p50 for m in runs]),
                "p99_ms": middle([m.p99 for m in runs]),
                "failed": sum(m.failed for m in runs),
                "steal_percent": middle([m.steal for m in runs]),
                "runs": [dataclasses.asdict(m) for m in runs],
            }
            for key, runs in self.runs.items()
        }

    def ratios(self):
        """Returns the figures of the store, divided by the figures of the other systems."""
        table = self.table()
        found = {}
        for ours, theirs in RATIOS:
            for (name, when, connections), mine in table.items():
                peer = table.get((theirs, when, connections))
                if name == ours and peer:
                    for column in ("per_second", "p50_ms", "p99_ms"):
                        known = mine[column] is not None and peer[column]
                        found[theirs, when, connections, column] = mine[column] / peer[column] if known else None
        return found

    def targets(self):
        """Returns a row for each target: its text, floor, goal, the measured figure, and the result."""
        measured = self.figures | self.ratios()
        rows = []
        for target in TARGETS:
            value = measured.get(target.source)
            if value is None:
                result = "not measured"
            else:
                result = self.remarks.get(target.source) or ("met" if target.is_met(value) else "missed")
            rows.append({"figure": target.text, "at_most": target.at_most, "floor": target.floor,
                         "goal": target.goal, "unit": target.unit, "measured": value, "result": result})
        return rows

    def as_json(self):
        return {
            "table": [{"name": name, "when": when, "connections": connections, **row}
                      for (name, when, connections), row in self.table().items()],
            "ratios": [{"theirs": theirs, "when": when, "connections": connections, "column": column, "ratio": ratio}
                       for (theirs, when, connections, column), ratio in self.ratios().items()],
            "details": self.details,
            "targets": self.targets(),
        }

    def as_markdown(self):
        parts = [self._load_table(), self._ratio_table(), self._detail_table(), self._target_table()]
        return "\n\n".join("\n".join(lines) for lines in parts if len(lines) > 2)

    def _load_table(self):
        lines = ["| | | connections | per second (lowest to highest) | p50 ms | p99 ms | failed | steal % |",
                 "|---|---|---|---|---|---|---|---|"]
        for (name, when, connections), row in sorted(self.table().items()):
            lines.append(
                f"| {name} | {when} | {connections} | {number(row['per_second'], 0)} ({number(row['lowest'], 0)} to "
                f"{number(row['highest'], 0)}) | {number(row['p50_ms'])} | {number(row['p99_ms'])} | {row['failed']} "
                f"| {number(row['steal_percent'], 0)} |")
        return lines

    def _ratio_table(self):
        lines = ["| store / peer | | connections | per second | p50 | p99 |", "|---|---|---|---|---|---|"]
        ratios = self.ratios()
        for theirs, when, connections in dict.fromkeys(key[:3] for key in ratios):
            columns = [number(ratios[theirs, when, connections, column])
                       for column in ("per_second", "p50_ms", "p99_ms")]
            lines.append(f"| store / {theirs} | {when} | {connections} | {' | '.join(columns)} |")
        return lines

    def _detail_table(self):
        return ["| | |", "|---|---|"] + [f"| {name} | {value} |" for name, value in self.details.items()]

    def _target_table(self):
        def with_unit(value, unit):
            text = "" if value is None else f"{value:,.2f}".rstrip("0").rstrip(".")
            return f"{text} {unit}".strip() if text else ""

        lines = ["| figure | floor | goal | measured | |", "|---|---|---|---|---|"]
        for row in self.targets():
            limit = "at most" if row["at_most"] else "at least"
            lines.append(
                f"| {row['figure']} | {limit} {with_unit(row['floor'], row['unit'])} "
                f"| {with_unit(row['goal'], row['unit'])} | {with_unit(row['measured'], row['unit'])} "
                f"| {row['result']} |")
        return lines
