package toystore.lab.grade.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import toystore.internal.time.Deadline;
import toystore.lab.grade.nodes.StoreFile.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Starts and kills the processes of a graded store during one test stage. The processes run in a
 * fresh copy of the store's folder.
 */
public final class GradedNodes implements AutoCloseable {
  /**
   * How long to retry the start of a node whose port may be blocked. Linux keeps the port of a
   * closed connection in the state TIME_WAIT for 60 s.
   */
  private static final Duration TIME_WAIT = Duration.ofSeconds(65);

  private static final Pattern IN_USE = Pattern.compile("(?i)already in use|EADDRINUSE");
  private static final Pattern STACK_TRACE = Pattern.compile("(?m)^Traceback|^panic:|^\\s+at ");

  /**
   * Matches the messages that interpreters and compilers print for an error in the source code,
   * such as a syntax error.
   */
  private static final Pattern SOURCE_ERROR =
      Pattern.compile(
          "(?i)(syntax|parse) ?error|unexpected EOF while|File \".*\", line \\d"
              + "|\\.[a-z]+:\\d+:(\\d| error:)");

  private static final Duration POLL = Duration.ofMillis(50);
  private static final int MOST_BYTES_OF_ORDERS = 16 << 20;

  private final StoreFile file;
  private final Path folder;
  private final Duration startLimit;
  private Duration gracePeriod = Duration.ZERO;
  private final Consumer<String> progress;
  private final Map<Node, List<ShellProcess>> runs = new LinkedHashMap<>();

  /** The processes that have opened their ports and that the grader has not killed. */
  private final Map<Node, ShellProcess> serving = new ConcurrentHashMap<>();

  /**
   * A problem with a node that should be serving, for example that it has exited or does not listen
   * on its port.
   */
  public record Trouble(String node, String problem, List<String> lastLines) {
    /** Returns this problem as the exception that reports that the store cannot be started. */
    public ToyctlException error() {
      return new ToyctlException(
          ExitCode.FAILED, node, ShellProcess.withOutput("it " + problem, lastLines), null);
    }
  }

  /**
   * Thrown if a node opened its declared port, and so seemed to have started, but then exited
   * because another port that it needs was in use.
   */
  public static final class LatePortFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  public GradedNodes(
      StoreFile file, FolderCopies copies, Duration startLimit, Consumer<String> progress)
      throws IOException {
    this.file = file;
    this.folder = copies.fresh();
    this.startLimit = startLimit;
    this.progress = progress;
    file.nodes().forEach(node -> runs.put(node, new CopyOnWriteArrayList<>()));
  }

  /**
   * Sets the grace period: how long a node must keep running after it has opened its port before it
   * is considered started.
   */
  public void setGracePeriod(Duration time) {
    gracePeriod = time;
  }

  /**
   * Throws if another program already listens on one of the store's ports. The grader would mistake
   * that program for the store.
   */
  public void requireFreePorts() {
    for (Node node : file.nodes()) {
      requireFree(node.name(), port(node));
    }
    requireFree(file.url().toString(), LoopbackPort.ofFrontEnd(file));
  }

  private static void requireFree(String user, LoopbackPort port) {
    if (port.accepts()) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          user,
          "another program listens on the port " + port.number() + "; stop it first",
          "lsof -i :" + port.number());
    }
  }

  private LoopbackPort port(Node node) {
    return LoopbackPort.of(node.port(), file.url().getHost(), "localhost");
  }

  /**
   * Starts a node and waits until its port accepts connections. Retries the start if a port may be
   * in TIME_WAIT. Returns the problem if the node fails to start.
   */
  public Optional<Trouble> start(Node node) throws IOException, InterruptedException {
    Path directory = folder.resolve(node.dir());
    if (!Files.isDirectory(directory)) {
      throw new ToyctlException(
          ExitCode.USAGE, node.name(), "'dir' is no directory: " + node.dir(), null);
    }
    String command = runsOf(node).isEmpty() ? node.run() : node.runAgain();
    Deadline timeWait = Deadline.in(TIME_WAIT);
    for (boolean first = true; ; first = false) {
      boolean mayRepeat = !timeWait.passed();
      boolean blocked = port(node).isInTimeWait();
      ShellProcess process =
          ShellProcess.start(command, directory, node.env(), folder.resolveSibling("input"), null);
      runsOf(node).add(process);
      if (listens(node, process)) {
        process.rememberProcesses();
        serving.put(node, process);
        return Optional.empty();
      }
      boolean ended = !process.isRunning();
      process.close();
      boolean lacksPort =
          IN_USE.matcher(process.output()).find()
              || (blocked && ended && !showsOtherCause(process));
      if (!mayRepeat || !lacksPort) {
        // This node may have failed only because a node that was started earlier has since exited
        // with "address already in use". Call ended(), which throws LatePortFailure in that case.
        var _ = ended();
        return Optional.of(
            ended
                ? trouble(node, process)
                : new Trouble(
                    node.name(),
                    "does not listen on the port " + node.port(),
                    process.lastLines()));
      }
      if (first) {
        progress.accept(
            "%s has not started (%s); trying again for a minute, because a port may be in TIME_WAIT"
                .formatted(
                    node.name(), process.lastLines().stream().reduce("no output", (_, l) -> l)));
      }
      runsOf(node).remove(process);
      Thread.sleep(Duration.ofSeconds(2));
    }
  }

  private boolean listens(Node node, ShellProcess process) throws InterruptedException {
    Deadline deadline = Deadline.in(startLimit);
    boolean accepts = false;
    // After the port has accepted a connection, sleep once more and check that the node is still
    // running. It may still fail to open a second port.
    while (process.isRunning()) {
      if (accepts || deadline.passed()) {
        return accepts;
      }
      accepts = port(node).accepts();
      Thread.sleep(accepts ? POLL.plus(gracePeriod) : POLL);
    }
    return false;
  }

  /**
   * Returns whether the exit code or the output of a failed process shows a cause other than a
   * blocked port. The shell exits with 126 or 127 if it cannot run a program.
   */
  private static boolean showsOtherCause(ShellProcess ended) {
    return ended.exitCode() == 126
        || ended.exitCode() == 127
        || STACK_TRACE.matcher(ended.output()).find()
        || SOURCE_ERROR.matcher(ended.output()).find();
  }

  private static Trouble trouble(Node node, ShellProcess process) {
    int code = process.exitCode();
    process.close();
    return new Trouble(
        node.name(),
        "has ended with the exit code "
            + code
            + (code == 0 ? ", but must stay in the foreground" : ""),
        process.lastLines());
  }

  /**
   * Returns the problem of a node that has exited although the grader did not kill it, or empty if
   * there is no such node.
   *
   * @throws LatePortFailure if the node exited because a port was in use and no {@linkplain
   *     #setGracePeriod grace period} is set. The caller can then repeat the stage with a grace
   *     period, which lets {@link #start} notice this failure and retry
   */
  public Optional<Trouble> ended() {
    Optional<Trouble> ended =
        serving.entrySet().stream()
            .filter(each -> !each.getValue().isRunning())
            .map(each -> trouble(each.getKey(), each.getValue()))
            .findFirst();
    if (gracePeriod.isZero()
        && ended.filter(end -> IN_USE.matcher(end.lastLines().toString()).find()).isPresent()) {
      throw new LatePortFailure();
    }
    return ended;
  }

  /**
   * Returns a {@link Trouble} that attributes the given problem to the front end, and includes the
   * last lines of the front end's output. The front end keeps running.
   */
  public Trouble atFrontEnd(String problem) {
    Node front =
        file.nodes().stream()
            .filter(node -> node.port() == file.port())
            .findFirst()
            .orElse(file.nodes().getLast());
    return new Trouble(front.name(), problem, runsOf(front).getLast().lastLines());
  }

  /** Pauses a node with SIGSTOP, or resumes it with SIGCONT. A paused node can still be killed. */
  public void setPaused(Node node, boolean paused) throws IOException, InterruptedException {
    runsOf(node).getLast().signalGroups(paused ? "STOP" : "CONT");
  }

  /** Kills a node without waiting for its processes to exit. */
  public void killWithoutWaiting(Node node) {
    serving.computeIfPresent(node, (_, process) -> process.isRunning() ? null : process);
    runsOf(node).forEach(ShellProcess::killWithoutWaiting);
  }

  /**
   * Kills a node, and waits only until its port is closed. Waiting for all its processes to exit
   * can take a second. In that time, the other nodes could detect the crash and fail over, and the
   * grader's next request would not test how the store handles a dead node.
   */
  public void crash(Node node) throws InterruptedException {
    killWithoutWaiting(node);
    Deadline deadline = Deadline.in(Duration.ofSeconds(1));
    while (port(node).accepts() && !deadline.passed()) {
      deadline.pause(Duration.ofMillis(2));
    }
    if (deadline.passed()) {
      kill(List.of(node));
    }
  }

  /** Kills the nodes at the same time, and waits until their processes have exited. */
  public void kill(List<Node> nodes) {
    nodes.forEach(this::killWithoutWaiting);
    nodes.stream()
        .map(this::runsOf)
        .filter(own -> !own.isEmpty())
        .forEach(own -> own.getLast().close());
  }

  /**
   * Returns the stored orders of a replica as text, either from its order file or from the output
   * of its {@code orders-command}.
   *
   * @throws IOException if the orders cannot be read. The message is meant for users. A missing
   *     file causes a {@link FileNotFoundException}
   */
  public String orders(Node node, Duration limit) throws IOException, InterruptedException {
    Path orders = node.orders();
    String command = node.ordersCommand();
    if (command == null) {
      if (orders == null) {
        throw new IOException(node.name() + " has neither 'orders' nor 'orders-command'");
      }
      return text(folder.resolve(orders), orders + " of " + node.name());
    }
    Path printed = folder.resolveSibling("orders-" + node.port());
    try (ShellProcess process =
        ShellProcess.start(
            command, folder.resolve(node.dir()), node.env(), ShellProcess.NO_INPUT, printed)) {
      if (!process.succeedsWithin(limit)) {
        throw new IOException(
            "the orders-command of " + node.name() + ": " + process.describeEnd());
      }
    }
    return text(printed, "the output of the orders-command of " + node.name());
  }

  private static String text(Path path, String name) throws IOException {
    if (!Files.isRegularFile(path)) {
      throw new FileNotFoundException("there is no file " + name);
    }
    byte[] bytes;
    try (InputStream in = Files.newInputStream(path)) {
      bytes = in.readNBytes(MOST_BYTES_OF_ORDERS);
    } catch (IOException e) {
      throw new IOException(name + ": " + ErrorText.reason(e), e);
    }
    String text = new String(bytes, UTF_8);
    if (bytes.length == MOST_BYTES_OF_ORDERS || text.indexOf(0) >= 0) {
      throw new IOException(name + " is no text of less than 16 MiB");
    }
    return text.replace("\uFEFF", "");
  }

  /**
   * Returns the output of each node, by node name. It contains the last part of the output from
   * each start of the node.
   */
  public Map<String, String> outputs() {
    Map<String, String> outputs = new LinkedHashMap<>();
    runs.forEach((node, own) ->
        outputs.put(
            node.name(),
            own.stream()
                .map(ShellProcess::output)
                .collect(Collectors.joining("\n--- killed, and started again ---\n"))));
    return outputs;
  }

  private List<ShellProcess> runsOf(Node node) {
    return runs.getOrDefault(node, List.of());
  }

  @Override
  public void close() {
    kill(file.nodes());
  }
}
