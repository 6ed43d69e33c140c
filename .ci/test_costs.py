import tempfile
import unittest
from pathlib import Path

import costs


class CostsTest(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_nodes_of_one_directory_are_one_store(self):
        node = "java -Djava.util.logging.manager=toystore.Manager --data "
        for pid, command in enumerate([node + "a", node + "a", node + "b", "toyctl --data c"]):
            (self.directory / str(pid)).mkdir()
            (self.directory / str(pid) / "cmdline").write_text(command.replace(" ", "\0"))

        self.assertEqual(len(costs.running_stores(self.directory)), 2)

    def test_report_has_the_stages_and_the_slowest_classes(self):
        (self.directory / "stages").write_text("0 quick tests\n90 slow tests\n")
        (self.directory / "stores").write_text("10 a\n100 b\n110 c\n")
        small = "".join(f"1 Small{number}\n" for number in range(30))
        (self.directory / "classes").write_text(small + "7 Once\n4 Twice\n5 Twice\n")

        lines = [line.split(maxsplit=2) for line in costs.report(self.directory, 120)]

        self.assertEqual(lines[2:4], [["9", "Twice"], ["7", "Once"]])
        self.assertEqual(lines[22], [])
        self.assertEqual(lines[24:], [
            ["1.5", "1", "quick tests"], ["0.5", "2", "slow tests"], ["2.0", "3", "all"]])
