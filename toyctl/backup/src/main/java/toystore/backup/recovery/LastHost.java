package toystore.backup.recovery;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.journal.RestoreEffects;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ProbeResult;
import toystore.runtime.notes.Rescues;
import toystore.settings.NodeChanges;
import toystore.settings.RecoveryFiles;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ExitReason;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodeProcess;

/**
 * Turns the stopped replicas in one data directory into a store with one replica in each group
 * (docs/internals/design/node.md). The replicas do the work in processes of their own.
 *
 * <p>It changes the files in place, so it needs no space for a copy. Each step can be repeated:
 *
 * <ol>
 *   <li>Both replicas check their files. A refusal up to here has moved nothing.
 *   <li>The order replica applies its whole log, because it cannot know which entries were
 *       committed. It adds the records of a restore.
 *   <li>The catalog applies its whole log. That log may end earlier or later than the order log, so
 *       the catalog keeps only what was stocked, and takes sold and reserved units from the orders.
 *   <li>Each replica begins an empty log as the only member of a new group, and {@code nodes.json}
 *       lists the other nodes as lost.
 * </ol>
 *
 * <p>A replica that was fetching rows is refused, because it can have checkouts without their
 * orders. {@code backup create --stopped} takes the same steps on copies, without the records of a
 * restore. {@code heal} takes them in a store with one replica in each group, and leaves no node
 * behind.
 */
public final class LastHost {
  /** The time limit only ends a process that hangs. */
  private static final Duration TASK_TIME = Duration.ofHours(6);

  private static final Duration PROBE_TIME = Duration.ofSeconds(5);

  /** The order replica comes first, because the catalog needs its result. */
  private static final List<Role> GROUPS = List.of(Role.ORDER, Role.CATALOG);

  private final StoreConfig config;
  private final Path data;
  private final RecoveryFiles files;
  private final List<Node> replicas;

  /** The results of {@link #ends}, each of which costs a process for each replica. */
  private final Map<List<Node>, Map<Node, RecoveryFiles.End>> inspected = new HashMap<>();

  /**
   * @throws ToyctlException if the directory lacks a replica of one group
   */
  public LastHost(StoreConfig config, Path data) {
    this.config = config;
    this.data = data;
    this.files = new RecoveryFiles(data);
    this.replicas = withFiles(config.nodes(), data);
    requireBothGroups(replicas, data);
  }

  static List<Node> withFiles(List<Node> nodes, Path data) {
    return nodes.stream()
        .filter(
            node -> node.role() != Role.FRONTEND && Files.isDirectory(data.resolve(node.name())))
        .toList();
  }

  /**
   * Whether the only replicas in a directory are those that another host's recovery has left
   * behind.
   */
  public static boolean isLeftBehind(StoreConfig config, Path data) {
    return withFiles(config.nodes(), data).isEmpty()
        && !withFiles(config.topology().changes().lostNodes(), data).isEmpty();
  }

  static void requireBothGroups(List<Node> replicas, Path data) {
    for (Role role : GROUPS) {
      if (of(role, replicas).isEmpty()) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "data directory " + data,
            "it has the files of no "
                + NodeLauncher.roleName(role)
                + " replica; use another host of the store, or a backup",
            "toyctl backup restore --help");
      }
    }
  }

  private static List<Node> of(Role role, List<Node> nodes) {
    return nodes.stream().filter(node -> node.role() == role).toList();
  }

  /** The replicas that have files here. */
  public List<Node> replicas() {
    return replicas;
  }

  /** The nodes of all other hosts. */
  public List<Node> elsewhere() {
    return config.nodes().stream()
        .filter(node -> replicas.stream().noneMatch(own -> own.host().equals(node.host())))
        .toList();
  }

  /** Whether the replicas of this host can elect both leaders by themselves. */
  public boolean hasMajorities() {
    return GROUPS.stream()
        .allMatch(role -> 2 * of(role, replicas).size() > config.nodes(role).size());
  }

  /** Fails if a node of another host answers, because there would then be two stores. */
  public void requireAlone(NodeClient client) throws InterruptedException {
    List<Node> running = new ArrayList<>();
    client
        .probeAll(elsewhere(), PROBE_TIME)
        .forEach((node, probe) -> {
          if (probe instanceof ProbeResult.Answered
              || (probe instanceof ProbeResult.Silent silent && silent.untrusted())) {
            running.add(node);
          }
        });
    if (!running.isEmpty()) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "this is not the last host",
          "these nodes still answer: "
              + String.join(
                  ", ", running.stream().map(node -> node.name() + " on " + node.host()).toList())
              + ". With two hosts, replace the third one, which loses nothing; otherwise run 'toyctl down' there first",
          "toyctl member replace --help");
    }
  }

  /**
   * What a recovery has done.
   *
   * @param config the settings of the new store
   */
  public record Result(
      StoreConfig config,
      RecoveryFiles.Sales sales,
      RestoreEffects effects,
      List<String> warnings) {}

  /**
   * Makes the new store, or completes an interrupted call. No node may run or start meanwhile.
   *
   * @param progress receives a sentence about each step
   */
  public Result recover(NodeLauncher launcher, RecoveryFiles.Task task, Consumer<String> progress)
      throws IOException, InterruptedException {
    return recover(files.hasPlan() ? files.plan() : plan(launcher), launcher, task, null, progress);
  }

  /**
   * Like {@link #recover}, for a store that {@link Rescues#healsBothGroups}.
   *
   * @param backup provides the orders and records that the order replica has lost, or null
   */
  public Result heal(NodeLauncher launcher, @Nullable Path backup, Consumer<String> progress)
      throws IOException, InterruptedException {
    return recover(NodeChanges.NONE, launcher, RecoveryFiles.Task.STORE, backup, progress);
  }

  private Result recover(
      NodeChanges plan,
      NodeLauncher launcher,
      RecoveryFiles.Task task,
      @Nullable Path backup,
      Consumer<String> progress)
      throws IOException, InterruptedException {
    if (plan.removed().containsAll(config.nodes(Role.FRONTEND))) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "this host has no front end",
          "list one for it in the settings, issue its certificate, and start it first",
          "toyctl --config FILE start NODE");
    }
    StoreConfig recovered = config.withChanges(plan);

    List<Node> kept = GROUPS.stream().map(role -> recovered.nodes(role).getFirst()).toList();
    if (task == RecoveryFiles.Task.STORE) {
      progress.accept("checking the files of both replicas");
      Node orders = kept.getFirst();
      check(backup == null ? kept : List.of(kept.getLast()), orders, plan, launcher);
      if (backup != null
          && await(launcher.launchRecovery(orders, RecoveryFiles.Task.CHECK, backup)) != null) {
        progress.accept(orders.name() + " builds a new H2 file from the backup and its own files");
        rebuild(orders, backup, launcher);
      }
    }
    files.writePlan(plan);
    for (Node replica : kept) {
      progress.accept(
          replica.name()
              + " applies its whole log and counts the "
              + (replica.role() == Role.ORDER ? "orders" : "stock"));
      String failure = run(launcher, replica, task);
      if (failure != null) {
        throw failed(failure, "toyctl backup restore --help");
      }
    }
    for (Node replica : kept) {
      LogFiles.deletePrevious(data.resolve(replica.name()));
    }
    Result result = new Result(recovered, files.sales(), files.effects(), files.warnings());
    recovered.topology().changes().recordIn(data);
    files.delete();
    return result;
  }

  private void rebuild(Node orders, Path backup, NodeLauncher launcher)
      throws IOException, InterruptedException {
    String failure = await(launcher.launchRecovery(orders, RecoveryFiles.Task.REBUILD, backup));
    if (failure != null && failure.contains(ExitReason.OUT_OF_MEMORY)) {
      // The next process knows whether a damaged length was the cause.
      failure = await(launcher.launchRecovery(orders, RecoveryFiles.Task.REBUILD, backup));
    }
    if (failure != null) {
      throw failure.contains(Rescues.OTHER_BACKUP)
          ? new ToyctlException(
              ExitCode.FAILED, "nothing was healed", failure, "toyctl heal --help")
          : failed(failure, new Rescues(config, data).restore(orders));
    }
  }

  private void check(List<Node> kept, Node orders, NodeChanges plan, NodeLauncher launcher)
      throws IOException, InterruptedException {
    for (Node replica : kept) {
      String failure = run(launcher, replica, RecoveryFiles.Task.CHECK);
      if (failure != null && !failure.contains(Rescues.RESTORE)) {
        // A process halts at a damaged page. The next one knows whether the log can replace the
        // file.
        failure = run(launcher, replica, RecoveryFiles.Task.CHECK);
      }
      if (failure == null) {
        continue;
      }
      if (!plan.lost().isEmpty()) {
        throw failed(failure, "toyctl backup restore --help");
      }
      boolean ordersStart =
          !replica.equals(orders)
              && !files.hasPlan()
              && run(launcher, orders, RecoveryFiles.Task.INSPECT) == null;
      throw failed(failure, new Rescues(config, data).restore(ordersStart ? replica : orders));
    }
  }

  private static ToyctlException failed(String failure, String restore) {
    boolean forGood = failure.contains(Rescues.RESTORE);
    return new ToyctlException(
        ExitCode.FAILED,
        "the replica cannot go on alone",
        failure + (forGood ? "" : "; run the same command again when the cause is gone"),
        forGood ? restore : null);
  }

  /** Leaves behind all nodes except one replica of each group and the front ends of this host. */
  private NodeChanges plan(NodeLauncher launcher) throws IOException, InterruptedException {
    List<Node> lost = new ArrayList<>(elsewhere());
    for (Role role : GROUPS) {
      Node kept = latest(of(role, replicas), launcher);
      config.nodes(role).stream()
          .filter(node -> !node.equals(kept) && !lost.contains(node))
          .forEach(lost::add);
    }
    return NodeChanges.losing(lost);
  }

  private Node latest(List<Node> candidates, NodeLauncher launcher)
      throws IOException, InterruptedException {
    if (candidates.size() == 1) {
      return candidates.getFirst();
    }
    return ends(candidates, launcher).entrySet().stream()
        .max(Map.Entry.comparingByValue(RecoveryFiles.End.ORDER))
        .map(Map.Entry::getKey)
        .orElse(candidates.getFirst());
  }

  /** Where the files of these replicas end. Leaves out those that are not intact. */
  Map<Node, RecoveryFiles.End> ends(List<Node> candidates, NodeLauncher launcher)
      throws IOException, InterruptedException {
    if (!inspected.containsKey(candidates)) {
      Map<Node, RecoveryFiles.End> ends = new LinkedHashMap<>();
      for (Node replica : candidates) {
        String failure = run(launcher, replica, RecoveryFiles.Task.INSPECT);
        if (failure == null) {
          ends.put(replica, files.end(replica.name()));
        } else if (candidates.size() > 1) {
          files.warn(List.of("not used: " + failure));
        }
      }
      inspected.put(candidates, ends);
    }
    return requireNonNull(inspected.get(candidates));
  }

  /** Returns why the task failed, or null. */
  private static @Nullable String run(NodeLauncher launcher, Node replica, RecoveryFiles.Task task)
      throws IOException, InterruptedException {
    return await(launcher.launchRecovery(replica, task));
  }

  private static @Nullable String await(NodeProcess process) throws InterruptedException {
    try {
      return process.awaitTask(Deadline.in(TASK_TIME));
    } finally {
      // Ending a process in the middle is safe, like a crash.
      process.process().destroyForcibly().onExit().join();
    }
  }
}
