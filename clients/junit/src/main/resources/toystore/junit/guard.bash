#!/usr/bin/env bash
# Runs toyctl for the class ToyctlGuard, and stops the store when its input ends. The input also
# ends when the JVM of the tests is killed.
#
# The argument is a directory with the packed distribution. Each line of the input has the arguments
# of one command. The script writes the command's output to the files out and err, and then prints
# its exit code. The first exit code is that of unpacking.
#
# The script must also run with the bash 3.2 and the BSD programs of macOS (PortableScriptsTest).
readonly directory=$1

capture() { # COMMAND...
  "$@" </dev/null >"$directory/out" 2>"$directory/err"
}

# A temporary directory may forbid programs, so bash reads the launcher.
toyctl() {
  capture bash -p "$directory/bin/toyctl" --data "$directory/data" --output json "$@"
}

serve() {
  trap '' HUP PIPE
  capture tar -xzf "$directory/toystore-distribution.tar.gz" -C "$directory" --strip-components 1
  echo $?
  while read -r -a arguments; do
    toyctl "${arguments[@]}"
    echo $?
  done
  toyctl down --force
  rm -rf "$directory"
}

# A terminal or a CI service kills the process group of the tests, and an IDE kills all their
# descendants. To survive both, serve gets a group of its own, and loses its parent. This script
# still lives as long as serve does, because cat waits for the end of its output.
set -m
( (serve <&3 &) | cat) 3<&0 &
wait
