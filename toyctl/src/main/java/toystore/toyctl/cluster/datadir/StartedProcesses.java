package toystore.toyctl.cluster.datadir;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;
import toystore.settings.RecordedSettings;
import toystore.settings.RememberedSettings;
import toystore.settings.StoreConfig;

/**
 * The running node processes that toyctl has started for one data directory. They are found by
 * their command lines in the operating system's process list, which works even if the directory was
 * deleted or moved. The environment variables of each process contain the settings that a toyctl
 * command needs to connect to its nodes.
 *
 * @param all the processes, the newest first
 */
public record StartedProcesses(Path data, List<Started> all) {
  private static final String CLUSTER_FILE = "TOYCTL_CLUSTER_FILE";
  private static final String SETTINGS_FILE = "TOYCTL_SETTINGS_FILE";

  /** A process, and the names of its nodes. */
  public record Started(ProcessHandle process, List<String> nodes) {}

  /** Searches all processes of this host for nodes that were started with this data directory. */
  public static StartedProcesses of(Path data) {
    return new StartedProcesses(
        data,
        ProcessHandle.allProcesses()
            .map(process -> new Started(process, nodes(process.pid(), data)))
            .filter(started -> !started.nodes.isEmpty())
            .sorted(Comparator.comparing(StartedProcesses::startTime).reversed())
            .toList());
  }

  private static Instant startTime(Started started) {
    return started.process.info().startInstant().orElse(Instant.EPOCH);
  }

  private static List<String> nodes(long pid, Path data) {
    List<String> words = ServedDirectory.arguments(pid);
    int option = words.indexOf("--data");
    boolean isNode =
        option >= 2
            && words.get(option - 2).matches("--node|toystore[.]node[.]SharedProcess")
            && words.stream().anyMatch(w -> w.startsWith("-D" + StoreConfig.PROPERTY_PREFIX))
            && words.stream().noneMatch(w -> w.matches("--(restore|recover|convert-to)"));
    return isNode && ServedDirectory.wasStartedWith(data, pid)
        ? List.of(words.get(option - 1).replaceAll("=[^,]*", "").split(",", -1))
        : List.of();
  }

  /**
   * Returns the environment variables that a new node process must get, so that {@link #recorded}
   * and {@link #settingsFile} can read them later.
   */
  public static Map<String, String> environment(Path data) throws IOException {
    Path cluster = RecordedSettings.file(data);
    Path settings = RememberedSettings.file(data);
    return Map.of(
        CLUSTER_FILE,
        Files.exists(cluster) ? new String(BoundedInput.NOTE.bytes(cluster), UTF_8).trim() : "",
        SETTINGS_FILE,
        settings == null ? "" : settings.toAbsolutePath().toString().replace('\0', '?'));
  }

  public List<String> nodes() {
    return all.stream().flatMap(started -> started.nodes.stream()).sorted().toList();
  }

  /**
   * Returns the content that {@code cluster.json} had when the newest process started, or null if
   * it is unknown.
   */
  public @Nullable RecordedSettings recorded() {
    try {
      Optional<String> json = variable(CLUSTER_FILE);
      return json.isEmpty() ? null : RecordedSettings.parse(json.get().getBytes(UTF_8), data);
    } catch (IOException _) {
      return null;
    }
  }

  /**
   * Returns the settings file of the newest process, or null if the file is unknown or does not
   * exist.
   */
  public @Nullable Path settingsFile() {
    return variable(SETTINGS_FILE).map(Path::of).filter(Files::isRegularFile).orElse(null);
  }

  private Optional<String> variable(String name) {
    return all.stream()
        .limit(1)
        .flatMap(started -> environmentOf(started.process))
        .filter(entry -> entry.startsWith(name + "="))
        .map(entry -> entry.substring(name.length() + 1))
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  private static Stream<String> environmentOf(ProcessHandle process) {
    try {
      byte[] entries = Files.readAllBytes(ServedDirectory.proc(process.pid()).resolve("environ"));
      return Stream.of(new String(entries, UTF_8).split("\0", -1));
    } catch (IOException _) {
      return Stream.empty();
    }
  }
}
