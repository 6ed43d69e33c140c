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

/** The processes of a graded store during one stage, in a fresh copy of its folder. */
public final class GradedNodes implements AutoCloseable {
  /** Linux keeps the port of a closed connection for 60 s. */
  private static final Duration TIME_WAIT = Duration.ofSeconds(65);

  private static final Pattern IN_USE = Pattern.compile("(?i)already in use|EADDRINUSE");
  private static final Pattern STACK_TRACE = Pattern.compile("(?m)^Traceback|^panic:|^\\s+at ");

  /** What interpreters and compilers print for a program that they cannot read. */
  private static final Pattern SOURCE_ERROR =
      Pattern.compile(
          "(?i)(syntax|parse) ?error|unexpected EOF while|File \".*\", line \\d"
              + "|\\.[a-z]+:\\d+:(\\d| error:)");

  private static final Duration POLL = Duration.ofMillis(50);
  private static final int MOST_BYTES_OF_ORDERS = 16 << 20;

  private final StoreFile file;
  private final Path folder;
  private final Duration startLimit;
  private Duration probation = Duration.ZERO;
  private final Consumer<String> progress;
  private final Map<Node, List<ShellProcess>> runs = new LinkedHashMap<>();

  /** The processes that have opened their ports, and have not been killed. */
  private final Map<Node, ShellProcess> serving = new ConcurrentHashMap<>();

  /** A node that does not run although it should. */
  public record Trouble(String node, String problem, List<String> lastLines) {
    /** The error for a store that cannot be started. */
    public ToyctlException error() {
      return new ToyctlException(
          ExitCode.FAILED, node, ShellProcess.withOutput("it " + problem, lastLines), null);
    }
  }

  /** A node that seemed to have started has ended for want of another port. */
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

  /** Counts a node as started only if it has outlived the opening of its port by this time. */
  public void setProbation(Duration time) {
    probation = time;
  }

  /** Throws if another program listens, which the grader would take for the store. */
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

  /** Starts a node, and waits until its port accepts. */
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
          IN_USE.matcher(process.output()).find() || (blocked && ended && !namesReason(process));
      if (!mayRepeat || !lacksPort) {
        // The cause may be an earlier node's failure at a port.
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
    // A node can still fail at its second port, so it must outlive one more pause.
    while (process.isRunning()) {
      if (accepts || deadline.passed()) {
        return accepts;
      }
      accepts = port(node).accepts();
      Thread.sleep(accepts ? POLL.plus(probation) : POLL);
    }
    return false;
  }

  /** The shell has the codes 126 and 127 for a program that it cannot run. */
  private static boolean namesReason(ShellProcess ended) {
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
   * A node that has ended without a kill.
   *
   * @throws LatePortFailure if a {@linkplain #setProbation probation} would have repeated its start
   */
  public Optional<Trouble> ended() {
    Optional<Trouble> ended =
        serving.entrySet().stream()
            .filter(each -> !each.getValue().isRunning())
            .map(each -> trouble(each.getKey(), each.getValue()))
            .findFirst();
    if (probation.isZero()
        && ended.filter(end -> IN_USE.matcher(end.lastLines().toString()).find()).isPresent()) {
      throw new LatePortFailure();
    }
    return ended;
  }

  /** The front end runs, but has this problem. */
  public Trouble atFrontEnd(String problem) {
    Node front =
        file.nodes().stream()
            .filter(node -> node.port() == file.port())
            .findFirst()
            .orElse(file.nodes().getLast());
    return new Trouble(front.name(), problem, runsOf(front).getLast().lastLines());
  }

  /** Takes all time to run from a node, or gives it back. A kill also ends a paused node. */
  public void setPaused(Node node, boolean paused) throws IOException, InterruptedException {
    runsOf(node).getLast().signalGroups(paused ? "STOP" : "CONT");
  }

  /** Crashes a node, and does not wait for its end. */
  public void signal(Node node) {
    serving.computeIfPresent(node, (_, process) -> process.isRunning() ? null : process);
    runsOf(node).forEach(ShellProcess::signal);
  }

  /**
   * Crashes a node, and waits only until its port is closed. The search for its last process can
   * take a second, in which a store could notice the crash before any client does.
   */
  public void crash(Node node) throws InterruptedException {
    signal(node);
    Deadline deadline = Deadline.in(Duration.ofSeconds(1));
    while (port(node).accepts() && !deadline.passed()) {
      deadline.pause(Duration.ofMillis(2));
    }
    if (deadline.passed()) {
      kill(List.of(node));
    }
  }

  /** Crashes the nodes at the same moment, and waits for their end. */
  public void kill(List<Node> nodes) {
    nodes.forEach(this::signal);
    nodes.stream()
        .map(this::runsOf)
        .filter(own -> !own.isEmpty())
        .forEach(own -> own.getLast().close());
  }

  /**
   * The text of a replica's orders.
   *
   * @throws IOException with a phrase for users if there is none, and {@link FileNotFoundException}
   *     for a missing file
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

  /** The end of what each node has printed in each of its runs. */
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
