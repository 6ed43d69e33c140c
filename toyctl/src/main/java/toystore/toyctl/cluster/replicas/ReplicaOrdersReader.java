package toystore.toyctl.cluster.replicas;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.patience.Patience;
import toystore.internal.codec.Json;
import toystore.internal.message.ReplicaOrderPage;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.FailureText;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.process.NodePorts;

/** Asks an order replica for its orders, or reads them from its H2 file if it does not answer. */
public final class ReplicaOrdersReader {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
  private static final int PAGE = 2_000;

  private final NodeClient client;
  private final Path data;
  private final Supplier<Distribution> distribution;
  private final Duration timeout;

  /**
   * @param timeout the time limit of each request, and of reading a file
   */
  public ReplicaOrdersReader(
      NodeClient client, Path data, Supplier<Distribution> distribution, Duration timeout) {
    this.client = client;
    this.data = data;
    this.distribution = distribution;
    this.timeout = timeout;
  }

  /**
   * Reads at most {@code limit} orders whose numbers are higher than {@code after}.
   *
   * @throws ToyctlException if the replica neither answers nor has a readable file on this host
   */
  public ReplicaOrders read(Node node, long after, int limit) throws InterruptedException {
    try {
      Long count =
          client.probe(node, PROBE_TIMEOUT) instanceof ProbeResult.Answered answer
              ? answer.status().orders()
              : null;
      if (count != null) {
        return new ReplicaOrders(node.name(), ask(node, count, after, limit), null);
      }
      requireFile(node);
      boolean runs = new RunFiles(data).process(node.name()).isPresent();
      return new ReplicaOrders(
          node.name(), readFile(node, after, limit), runs ? "does not answer" : "does not run");
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          node.name(),
          "its orders cannot be read: " + FailureText.reasonWithPath(e),
          "toyctl status",
          e);
    }
  }

  private ReplicaOrderPage ask(Node node, long count, long after, int limit)
      throws IOException, InterruptedException {
    long archived = client.archived(node, timeout).count();
    List<LoggedOrder> rows = new ArrayList<>();
    long last = Math.max(after, archived - 1);
    // Orders that arrive meanwhile are left out, so that the page agrees with the count.
    while (rows.size() < limit && last < count - 1) {
      int wanted = (int) Math.min(Math.min(PAGE, limit - rows.size()), count - 1 - last);
      List<LoggedOrder> page = client.log(node, last, wanted, timeout);
      if (page.isEmpty()) {
        throw new IOException("it has restarted during this command");
      }
      rows.addAll(page);
      last = page.getLast().number();
    }
    return new ReplicaOrderPage(count, archived, rows);
  }

  private void requireFile(Node node) {
    if (!NodePorts.isLocal(node)) {
      throw new ToyctlException(
          ExitCode.STATE_UNKNOWN,
          node.name(),
          "it does not answer, and its files are on the host " + node.host(),
          "toyctl order list --replica " + node.name() + "   # on that host");
    }
    Path file = data.resolve(node.name()).resolve("orders.mv.db");
    if (Files.notExists(file)) {
      throw new ToyctlException(
          ExitCode.NOT_RUNNING,
          node.name(),
          "there is no file " + file + "; the replica has never served here, or has lost its files",
          "toyctl status");
    }
  }

  /**
   * Reads the orders from the replica's H2 file by running a program of the order service in a
   * separate process. Only the order service contains the code for H2 and its tables.
   */
  private ReplicaOrderPage readFile(Node node, long after, int limit)
      throws IOException, InterruptedException {
    // The orders stay private, because a new temporary directory is readable only by its owner.
    Path scratch = Files.createTempDirectory("toystore-replica-");
    try {
      Path out = scratch.resolve("out");
      Path err = scratch.resolve("err");
      List<String> command = distribution.get().orderFileDump();
      command.addAll(
          List.of(
              data.resolve(node.name()).toString(),
              scratch.toString(),
              Long.toString(after),
              Integer.toString(limit)));
      Process process =
          new ProcessBuilder(command)
              .redirectOutput(out.toFile())
              .redirectError(err.toFile())
              .start();
      try {
        Duration time = Patience.ofThisMachine().stretch(timeout);
        if (!process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS)) {
          throw new ToyctlException(
              ExitCode.TIMED_OUT,
              node.name(),
              "copying and reading its H2 file took too long",
              "toyctl order list --replica " + node.name() + " --timeout 600");
        }
      } finally {
        var _ = process.destroyForcibly().onExit().join();
      }
      if (process.exitValue() != 0) {
        throw new IOException(Files.readString(err).strip());
      }
      return Json.fromJson(Files.readAllBytes(out), ReplicaOrderPage.class);
    } finally {
      DurableFiles.deleteTree(scratch);
    }
  }
}
