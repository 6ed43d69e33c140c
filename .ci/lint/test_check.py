"""Runs check.py on small repositories with planted mistakes."""

import subprocess
import tempfile
import unittest
from pathlib import Path

UNTYPED_JAVASCRIPT = "export function twice(n) {\n  return 2 * n;\n}\n"
UNTYPED_PYTHON = "def twice(n):\n    return 2 * n\n"
PAGE = "services/addons/pages/src/main/resources/toystore/page/common/"


def check(files):
    with tempfile.TemporaryDirectory() as directory:
        subprocess.run(["git", "init", "-q", directory], check=True)
        for name, text in files.items():
            file = Path(directory, name)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text, encoding="utf-8")
        return subprocess.run([Path(__file__).resolve().with_name("check.py")], cwd=directory,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


class CheckTest(unittest.TestCase):
    def test_each_program_fails_the_check(self):
        for name, text, finding in [
            ("src/test/a.js", "const unused = 1;\n", "no-unused-vars"),
            ("a.js", UNTYPED_JAVASCRIPT, "TS7006"),
            ("test_a.py", "import os\n", "F401"),
            ("a.py", UNTYPED_PYTHON, "no-untyped-def"),
            ("script", "#!/usr/bin/env bash\nls $1\n", "SC2086"),
        ]:
            with self.subTest(finding):
                result = check({name: text})
                self.assertIn(finding, result.stdout)
                self.assertEqual(result.returncode, 1)

    def test_tests_and_imported_exempt_files_need_no_types(self):
        result = check({
            "test_a.py": UNTYPED_PYTHON,
            "src/test/a.js": UNTYPED_JAVASCRIPT,
            PAGE + "format.js": UNTYPED_JAVASCRIPT,
            PAGE + "new.js": "import { twice } from './format.js';\ntwice(1);\n",
            "tests/compare/load.py": UNTYPED_PYTHON,
            "tests/compare/new.py": "from load import twice\n\ntwice(1)\n",
        })
        self.assertEqual(result.returncode, 0, result.stdout)
