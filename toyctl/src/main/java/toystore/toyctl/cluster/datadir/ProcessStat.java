package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What Linux reports about a process in {@code /proc/PID/stat}, see proc(5).
 *
 * @param state a letter, for example {@code Z} for a zombie
 * @param threads the number of threads
 * @param startTicks when the process began, in clock ticks since the boot of the machine; a change
 *     of the machine's clock does not change this number
 */
record ProcessStat(char state, long threads, long startTicks) {
  /** Returns an empty value if the process has ended, or if this system has no {@code /proc}. */
  static Optional<ProcessStat> read(long pid) {
    try {
      Path stat = Path.of("/proc", Long.toString(pid), "stat");
      return Optional.of(parse(Files.readString(stat, StandardCharsets.ISO_8859_1)));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  static ProcessStat parse(String stat) {
    // The content has the form "pid (command) state …". The command can contain parentheses and
    // spaces, so the array begins after the command: item 0 is field 3 in proc(5).
    int nameEnd = stat.lastIndexOf(')');
    String[] fields = stat.substring(nameEnd + 1).strip().split(" ", -1);
    return new ProcessStat(
        fields[0].charAt(0), Long.parseLong(fields[17]), Long.parseLong(fields[19]));
  }

  /** Whether the process is a zombie whose threads have all ended. */
  boolean isZombieWithoutThreads() {
    return state == 'Z' && threads <= 1;
  }
}
