package toystore.deploy.monitoring;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import toystore.client.internal.ApiHttpClient;
import toystore.internal.time.Deadline;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.ProcessLiveness;
import toystore.toyctl.cluster.datadir.RunFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.process.DetachedProcess;

/**
 * Starts and stops one monitoring program (Prometheus or Grafana), on a free port of the loopback
 * address.
 */
final class MonitoringProcess {
  private static final int ATTEMPTS = 3;
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

  private final Path data;
  private final RunFiles runs;
  private final String name;
  private final int usualPort;
  private final String readyPath;

  /**
   * Creates an object for one program, without starting the program.
   *
   * @param usualPort the port that users expect. If it is taken, the program gets any free port
   * @param readyPath a path whose response has status 200 once the program is ready
   */
  MonitoringProcess(Path data, String name, int usualPort, String readyPath) {
    this.data = data;
    this.runs = new RunFiles(data);
    this.name = name;
    this.usualPort = usualPort;
    this.readyPath = readyPath;
  }

  /** A command line, and the environment variables that it needs. */
  record Command(List<String> words, Map<String, String> environment) {}

  /** Creates the command that makes the program listen on a port. */
  @FunctionalInterface
  interface Commands {
    Command forPort(int port) throws IOException;
  }

  /** Returns the address of the running program, or empty if it does not run. */
  Optional<String> url() {
    return runs.monitoringProgram(name).filter(run -> run.process().isPresent()).map(RunFile::url);
  }

  /**
   * Returns whether a user has started the program and has not stopped it, even if its process has
   * ended since.
   */
  boolean isWanted() {
    return runs.monitoringProgram(name).isPresent();
  }

  /**
   * Starts the program, and waits until it is ready.
   *
   * @return the address of the program
   * @throws IOException if the program ends or is not ready by the deadline; the message says where
   *     its output is
   */
  String start(Commands commands, Deadline deadline) throws IOException, InterruptedException {
    Path log = NodeLog.path(data, name);
    Files.createDirectories(NodeLog.directory(data));
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int port = freePort(attempt == 0 ? usualPort : 0);
      String url = "http://127.0.0.1:" + port;
      Command command = commands.forPort(port);
      Process process;
      try (Closeable _ = runs.lock(deadline)) {
        process =
            DetachedProcess.start(command.words(), log, env -> env.putAll(command.environment()));
        runs.writeMonitoringProgram(RunFile.of(name, process.toHandle(), url, 0));
      }
      if (awaitReady(process, url, deadline)) {
        return url;
      }
      // The program has exited, perhaps because another process took the port after it was found to
      // be free. Try again with another port.
    }
    throw new IOException(name + " ended at once; see " + log);
  }

  /**
   * Waits until the program is ready, and returns true. Returns false if its process ends first.
   */
  private boolean awaitReady(Process process, String url, Deadline deadline)
      throws IOException, InterruptedException {
    try (ApiHttpClient http = new ApiHttpClient()) {
      while (process.isAlive()) {
        if (deadline.passed()) {
          throw new IOException(name + " is not ready yet; see " + NodeLog.path(data, name));
        }
        try {
          if (http.get(url + readyPath, deadline.atMost(REQUEST_TIMEOUT)).ok()) {
            return true;
          }
        } catch (IOException _) {
          // The program does not listen yet.
        }
        deadline.pause(POLL);
      }
    }
    return false;
  }

  private static int freePort(int wanted) throws IOException {
    try (ServerSocket socket = new ServerSocket(wanted, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      if (wanted == 0) {
        throw e;
      }
      return freePort(0);
    }
  }

  /**
   * Stops the program. Kills it if it has not ended by the deadline.
   *
   * @return whether the program was running
   */
  boolean stop(Deadline deadline) throws IOException, InterruptedException {
    if (!isWanted()) {
      return false;
    }
    try (Closeable _ = runs.lock(deadline)) {
      Optional<ProcessHandle> process = runs.monitoringProgram(name).flatMap(RunFile::process);
      if (process.isPresent()) {
        boolean _ = process.get().destroy();
        if (!ProcessLiveness.awaitEnd(process.get(), deadline)) {
          boolean _ = process.get().destroyForcibly();
        }
      }
      runs.deleteMonitoringProgram(name);
      return process.isPresent();
    }
  }
}
