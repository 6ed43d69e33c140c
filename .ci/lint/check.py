#!/usr/bin/env python3
"""Checks the JavaScript, Python and shell files of the Git repository in the current directory.

ESLint, flake8 and ShellCheck check all files; tsc and mypy check all files except tests. The files
in exempt.txt are not checked. The JavaScript in clients/typescript needs that package's
dependencies, so .ci/check-typescript checks it. The script needs npm, flake8, mypy and shellcheck.

Exit codes: 0: no finding. 1: a finding. 2: a program is missing.
"""

import re
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
NODE_MODULES = HERE / "node_modules"
TEST = re.compile(r"(^|/)(src/test/|test_[^/]*$)|\.test\.[cm]?js$")
TSC_FINDING = re.compile(r"(.+)\(\d+,\d+\): error ")


def files_to_check() -> list[str]:
    exempt = (HERE / "exempt.txt").read_text(encoding="utf-8").splitlines()
    listed = subprocess.check_output(
        ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], text=True)
    return [file for file in listed.split("\0") if file not in exempt and Path(file).is_file()]


def written_in(files: list[str], suffixes: tuple[str, ...], interpreter: bytes) -> list[str]:
    """Returns the files that have one of the suffixes, or name the interpreter after "#!"."""
    first_line = re.compile(rb"#!.*\b(" + interpreter + rb")\b")
    return [file for file in files
            if file.endswith(suffixes) or first_line.match(Path(file).read_bytes())]


def without_tests(files: list[str]) -> list[str]:
    return [file for file in files if not TEST.search(file)]


def passes(files: list[str], *command: str | Path) -> bool:
    print(f"{Path(command[0]).name}, files: {len(files)}", flush=True)
    return not files or subprocess.run([*command, *files]).returncode == 0


def passes_tsc(files: list[str]) -> bool:
    """Runs tsc. It also checks the exempt files that a file imports; those findings are dropped."""
    print(f"tsc, files: {len(files)}", flush=True)
    if not files:
        return True
    result = subprocess.run(
        [NODE_MODULES / ".bin/tsc", "--allowJs", "--checkJs", "--noEmit", "--strict",
         "--skipLibCheck", "--target", "es2023", "--module", "preserve", "--pretty", "false",
         *files],
        stdout=subprocess.PIPE, text=True)
    findings = re.findall(r"^\S.*(?:\n .*)*", result.stdout, re.MULTILINE)
    own = [finding for finding in findings
           if not (place := TSC_FINDING.match(finding)) or place[1] in files]
    for finding in own:
        print(finding, flush=True)
    crashed = result.returncode != 0 and not findings
    return not own and not crashed


def main() -> int:
    missing = [name for name in ("npm", "flake8", "mypy", "shellcheck") if not shutil.which(name)]
    if missing:
        names = " ".join(missing)
        print(f"lint: not found: {names}\n  try: apt-get install {names}", file=sys.stderr)
        return 2
    install = ["npm", "install", "--no-audit", "--no-fund", "--ignore-scripts", "--loglevel=error"]
    if subprocess.run(install, cwd=HERE, stdout=subprocess.DEVNULL).returncode != 0:
        print("lint: npm could not install ESLint and TypeScript", file=sys.stderr)
        return 2
    files = files_to_check()
    javascript = [file for file in written_in(files, (".js", ".mjs", ".cjs"), b"node")
                  if not file.startswith("clients/typescript/")]
    python = written_in(files, (".py",), b"python3?")
    results = [
        passes(javascript, NODE_MODULES / ".bin/eslint", "--max-warnings=0",
               "--config", HERE / "eslint.config.mjs"),
        passes_tsc(without_tests(javascript)),
        passes(python, "flake8", "--max-line-length=100"),
        # A new file may import an exempt one, which has no types.
        passes(without_tests(python), "mypy", "--strict", "--allow-untyped-calls",
               "--follow-imports=silent", "--scripts-are-modules", "--cache-dir=/dev/null"),
        passes(written_in(files, (".sh", ".bash"), b"sh|bash"), "shellcheck"),
    ]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
