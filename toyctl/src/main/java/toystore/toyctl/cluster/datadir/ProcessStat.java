package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What Linux reports about a process or a thread in {@code /proc/PID/stat}, see proc(5).
 *
 * @param name the first 15 characters of the name of the program or the thread
 * @param state a letter, for example {@code Z} for a zombie
 * @param nice the nice value; a higher value means a lower priority
 * @param threads the number of threads
 * @param startTicks when the process began, in clock ticks since the boot of the machine; a change
 *     of the machine's clock does not change this number
 */
public record ProcessStat(String name, char state, int nice, long threads, long startTicks) {
  /** Returns an empty value if the process has ended, or if this system has no {@code /proc}. */
  static Optional<ProcessStat> read(long pid) {
    return read(Path.of("/proc", Long.toString(pid)));
  }

  /**
   * Returns an empty value if the process or the thread has ended.
   *
   * @param directory {@code /proc/PID} for a process, or {@code /proc/PID/task/ID} for a thread
   */
  public static Optional<ProcessStat> read(Path directory) {
    try {
      Path stat = directory.resolve("stat");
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
        stat.substring(stat.indexOf('(') + 1, nameEnd),
        fields[0].charAt(0),
        Integer.parseInt(fields[16]),
        Long.parseLong(fields[17]),
        Long.parseLong(fields[19]));
  }

  /** Whether the process is a zombie whose threads have all ended. */
  boolean isZombieWithoutThreads() {
    return state == 'Z' && threads <= 1;
  }
}
