package toystore.tests.system.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Five hosts on this computer, made of Linux namespaces. Each host has an address, processes and a
 * directory {@code /srv} of its own. All other files belong to this computer. Closing this object
 * ends all processes of the hosts. Only root can create hosts.
 */
public final class TestHosts implements AutoCloseable {
  /** The hosts of a new store. Their addresses are 10.0.0.1, 10.0.0.2 and 10.0.0.3. */
  public static final List<String> NAMES = List.of("one", "two", "three");

  /** The hosts that can replace others. Their addresses are 10.0.0.4 and 10.0.0.5. */
  private static final List<String> SPARES = List.of("four", "five");

  private static final long LIMIT_SECONDS = 400;

  /**
   * Starts a process in new namespaces for each host, and for a network bridge between them. Prints
   * the process ids. Ends when the standard input ends, and the kernel then ends all other
   * processes in the namespaces.
   */
  private static final String SCRIPT =
      """
      set -e
      # The program unshare ignores the signal TERM.
      trap 'kill -KILL $(jobs -p)' EXIT
      declare -A pid
      for host in bridge one two three four five; do
        unshare --fork --kill-child --pid --mount-proc --net --uts --mount bash -c "
          hostname $host && mount -t tmpfs tmpfs /srv && ip link set lo up && touch /srv/ready
          while sleep 1; do :; done" </dev/null >/dev/null &
        until pid[$host]=$(tr -d ' ' <"/proc/$!/task/$!/children") && [[ ${pid[$host]} ]] &&
          nsenter -t "${pid[$host]}" -m test -e /srv/ready; do sleep 0.05; done
      done
      on() { local host=$1; shift; nsenter -t "${pid[$host]}" -n "$@"; }
      on bridge ip link add hosts type bridge
      on bridge ip link set hosts up
      number=1
      for host in one two three four five; do
        on bridge ip link add "$host" type veth peer name eth0 netns "${pid[$host]}"
        on bridge ip link set "$host" master hosts up
        on "$host" ip address add "10.0.0.$((number++))/24" dev eth0
        on "$host" ip link set eth0 up
        echo "$host ${pid[$host]}"
      done
      echo "bridge ${pid[bridge]}"
      echo done
      read -r || true
      """;

  private final Process namespaces;
  private final Path directory;
  private final Map<String, String> pids = new LinkedHashMap<>();

  /**
   * @param directory a directory for temporary files
   */
  public TestHosts(Path directory) throws IOException {
    this.directory = directory;
    this.namespaces =
        new ProcessBuilder("bash", "-c", SCRIPT)
            .redirectError(directory.resolve("namespaces.log").toFile())
            .start();
    var lines = namespaces.inputReader(UTF_8);
    for (String line = lines.readLine(); !"done".equals(line); line = lines.readLine()) {
      if (line == null) {
        throw new IOException(
            "no hosts: " + Files.readString(directory.resolve("namespaces.log"), UTF_8));
      }
      String[] host = line.split(" ", 2);
      pids.put(host[0], host[1]);
    }
  }

  /** The name of the host whose address ends with this number. */
  public static String name(int host) {
    return host > NAMES.size() ? SPARES.get(host - NAMES.size() - 1) : NAMES.get(host - 1);
  }

  /** Whether the user of this process can create hosts. */
  public static boolean arePossible() {
    try {
      return new ProcessBuilder("unshare", "--net", "--mount", "--pid", "--fork", "ip", "link")
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException _) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Gives the network of this process the address 10.0.0.100, from which it reaches the hosts. */
  void admitThisProcess() throws IOException {
    String script =
        """
        ip link add clients type veth peer name clients netns $0
        nsenter -t $0 -n ip link set clients master hosts up
        ip address add 10.0.0.100/24 dev clients
        ip link set clients up
        """;
    Process ip = new ProcessBuilder("sh", "-ec", script, pids.get("bridge")).inheritIO().start();
    if (ip.onExit().join().exitValue() != 0) {
      throw new IOException("this process cannot be connected to the hosts");
    }
  }

  /** Takes a host off the bridge, or puts it back. Its processes notice nothing but silence. */
  void setSilent(String host, boolean silent) {
    String script = "ip link set " + host + (silent ? " nomaster" : " master hosts");
    var _ = run("bridge", script, Path.of("/dev/null"));
  }

  /** The beginning of a command line that runs on a host. */
  List<String> entry(String host) {
    return List.of("nsenter", "--target", String.valueOf(pids.get(host)), "--all");
  }

  /**
   * Runs a script with bash on a host, and returns its output. Fails if the script fails. Each
   * script starts in the directory in which the last script on this host ended.
   *
   * @param input a file with the standard input
   */
  public String run(String host, String script, Path input) {
    try {
      Path output = Files.createTempFile(directory, host, ".out");
      Process process =
          new ProcessBuilder(
                  "nsenter",
                  "--target",
                  String.valueOf(pids.get(host)),
                  "--all",
                  "bash",
                  "-ec",
                  "cd \"$(cat /srv/last-directory 2>/dev/null || echo /srv)\"\n"
                      + script
                      + "\npwd >/srv/last-directory")
              .redirectInput(input.toFile())
              .redirectOutput(output.toFile())
              .redirectErrorStream(true)
              .start();
      if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
        process.destroyForcibly();
        throw new AssertionError(
            "on host " + host + ": " + script + "\n" + Files.readString(output, UTF_8));
      }
      return Files.readString(output, UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted on host " + host, e);
    }
  }

  @Override
  public void close() throws IOException {
    namespaces.getOutputStream().close();
    try {
      if (!namespaces.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("the processes of the hosts do not end");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
