#!/usr/bin/env python3
"""Stands in for systemctl on a host of TestHosts, where no systemd runs.

It runs the Exec lines of the installed units with their user, environment and umask. It neither
confines nor restarts a process, and no timer fires.
"""

import os
import pwd
import shlex
import signal
import subprocess
import sys
import time
from pathlib import Path

UNITS = [Path("/etc/systemd/system"), Path("/lib/systemd/system")]
STATE = Path("/srv/systemd")


class Service:
    def __init__(self, name):
        file = next(d / f"{name}.service" for d in UNITS if (d / f"{name}.service").exists())
        self.lines = [line.partition("=") for line in file.read_text().splitlines()]
        self.pid = STATE / f"{name}.pid"
        self.log = STATE / f"{name}.log"

    def values(self, key):
        return [value.replace("%%", "%") for name, _, value in self.lines if name == key]

    def value(self, key, default):
        return (self.values(key) or [default])[-1]

    def launch(self, line, **options):
        user = pwd.getpwnam("root" if line.startswith("+") else self.value("User", "root"))
        environment = {k: v for k, v in os.environ.items() if k.startswith("TOYSTORE_")}
        environment.update(PATH="/usr/sbin:/usr/bin", HOME=user.pw_dir)
        environment.update(shlex.split(v)[0].split("=", 1) for v in self.values("Environment"))
        if self.pid.exists():
            environment["MAINPID"] = self.pid.read_text()
        command = ["setpriv", f"--reuid={user.pw_uid}", f"--regid={user.pw_gid}", "--clear-groups"]
        if self.values("AmbientCapabilities") == ["CAP_NET_BIND_SERVICE"]:
            command += ["--inh-caps=+net_bind_service", "--ambient-caps=+net_bind_service"]
        command += shlex.split(line.removeprefix("+").replace("$$", "$"))
        return subprocess.Popen(command, env=environment, cwd="/", stdin=subprocess.DEVNULL,
                                umask=int(self.value("UMask", "022"), 8), **options)

    def run(self, key):
        for line in self.values(key):
            if self.launch(line).wait() != 0:
                sys.exit(f"failed: {key}={line}")

    def start(self):
        self.run("ExecStartPre")
        if self.values("Type") == ["oneshot"]:
            self.run("ExecStart")
            self.run("ExecStopPost")
        else:
            with self.log.open("a") as log:
                main = self.launch(self.values("ExecStart")[0], stdout=log, stderr=log,
                                   start_new_session=True)
            self.pid.write_text(str(main.pid))
        for part in self.parts():
            part.start()

    def parts(self):
        return [Service(name.removesuffix(".service")) for name in self.value("Wants", "").split()
                if name.endswith(".service")]

    def stop(self):
        for part in self.parts():
            part.stop()
        if not self.pid.exists():
            return
        self.run("ExecStop")
        try:
            os.kill(int(self.pid.read_text()), signal.SIGTERM)
            while True:
                os.kill(int(self.pid.read_text()), 0)
                time.sleep(0.05)
        except ProcessLookupError:
            self.pid.unlink()

    def restart(self):
        self.stop()
        self.start()

    def reload(self):
        self.run("ExecReload")


def main(verb, *names):
    STATE.mkdir(exist_ok=True)
    if verb == "enable" and names[0] == "--now":
        verb, names = "start", names[1:]
    for name in names:
        getattr(Service(name), verb)()


main(*sys.argv[1:])
