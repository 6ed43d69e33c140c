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
 * Recovers a store from its last remaining host (docs/internals/design/node.md). It turns the
 * stopped replicas in one data directory into a store with one replica in each group. Each replica
 * does its part of the work in a process of its own.
 *
 * <p>The recovery changes the files in place, so it needs no disk space for a copy. It has four
 * steps, and each can be repeated after an interruption.
 *
 * <p>Step 1: The order replica and the catalog replica check their files. If the recovery is
 * refused at this point, no file has been moved.
 *
 * <p>Step 2: The order replica applies its whole Raft log, because it cannot know which entries
 * were committed. It then adds the same journal records as a restore does.
 *
 * <p>Step 3: The catalog applies its whole Raft log. That log may include fewer or more sales than
 * the order replica has. So the catalog keeps only its stocked quantities, and takes the sold and
 * reserved units from the order replica.
 *
 * <p>Step 4: Each replica begins an empty Raft log as the only member of a new group. The file
 * {@code nodes.json} lists the other nodes as <i>lost</i>, which means that they were removed from
 * the store by force.
 *
 * <p>The recovery refuses a replica that was stopped while it was catching up by copying orders and
 * journal records from another replica. Its copy is incomplete, so it can have checkouts without
 * their orders.
 *
 * <p>{@code backup create --stopped} runs the same steps on copies of the replicas, but skips the
 * journal records of step 2. {@code heal} runs the steps in a store that already has only one
 * replica in each group, and lists no node as lost.
 */
public final class LastHost {
  /**
   * The time limit for one task of a replica. It is generous, because its only purpose is to end a
   * process that hangs.
   */
  private static final Duration TASK_TIME = Duration.ofHours(6);

  private static final Duration PROBE_TIME = Duration.ofSeconds(5);

  /**
   * The groups in the sequence in which they are recovered. The order replica comes first, because
   * the catalog needs its counts of sold and reserved units.
   */
  private static final List<Role> GROUPS = List.of(Role.ORDER, Role.CATALOG);

  private final StoreConfig config;
  private final Path data;
  private final RecoveryFiles files;
  private final List<Node> replicas;

  /** A cache of the results of {@link #ends}, which has to start one process for each replica. */
  private final Map<List<Node>, Map<Node, RecoveryFiles.End>> inspected = new HashMap<>();

  /**
   * @throws ToyctlException if the directory has no order replica, or no catalog replica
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
   * Returns whether the data directory contains only replicas that no longer belong to the store,
   * because a recovery on another host has listed them as lost.
   */
  public static boolean hasOnlyLostReplicas(StoreConfig config, Path data) {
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

  /** Returns the replicas that have files in this data directory. */
  public List<Node> replicas() {
    return replicas;
  }

  /** Returns the nodes of all other hosts. */
  public List<Node> elsewhere() {
    return config.nodes().stream()
        .filter(node -> replicas.stream().noneMatch(own -> own.host().equals(node.host())))
        .toList();
  }

  /**
   * Returns whether the replicas of this host are a majority in both groups, and so can elect both
   * leaders by themselves.
   */
  public boolean hasMajorities() {
    return GROUPS.stream()
        .allMatch(role -> 2 * of(role, replicas).size() > config.nodes(role).size());
  }

  /**
   * Fails if a node of another host answers. A recovery would then split the store into two
   * independent stores.
   */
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
   * The outcome of a recovery.
   *
   * @param config the settings of the new store
   */
  public record Result(
      StoreConfig config,
      RecoveryFiles.Sales sales,
      RestoreEffects effects,
      List<String> warnings) {}

  /**
   * Runs the recovery, or completes one that was interrupted. No node may run or start meanwhile.
   *
   * @param progress receives a sentence about each step
   */
  public Result recover(NodeLauncher launcher, RecoveryFiles.Task task, Consumer<String> progress)
      throws IOException, InterruptedException {
    return recover(files.hasPlan() ? files.plan() : plan(launcher), launcher, task, null, progress);
  }

  /**
   * Like {@link #recover}, but for a store that has only one replica in each group, both on this
   * host; see {@link Rescues#healsBothGroups}.
   *
   * @param backup a backup that provides the orders and records that the order replica has lost, or
   *     null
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
      // A damaged length field in the old H2 file can make the process run out of memory. So try
      // once more. The second process can detect that damage caused the crash, and then builds the
      // new H2 file without reading the old file.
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
        // A process halts when it reads a damaged page of its H2 file, and leaves a marker file
        // that records the damage. So try once more. The second process finds the marker, and
        // checks whether the H2 file can be rebuilt from the Raft log.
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

  /**
   * Chooses the nodes that the recovery lists as lost. It keeps only the front ends of this host,
   * and in each group the local replica whose Raft log is the most up to date.
   */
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

  /**
   * Returns the last Raft log entry that each of these replicas has. Leaves out the replicas whose
   * files are damaged.
   */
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

  /**
   * Runs a task in a process of the replica. Returns why the task failed, or null if it succeeded.
   */
  private static @Nullable String run(NodeLauncher launcher, Node replica, RecoveryFiles.Task task)
      throws IOException, InterruptedException {
    return await(launcher.launchRecovery(replica, task));
  }

  private static @Nullable String await(NodeProcess process) throws InterruptedException {
    try {
      return process.awaitTask(Deadline.in(TASK_TIME));
    } finally {
      // Killing the process in the middle of its task is safe, because it has the same effect as a
      // crash.
      process.process().destroyForcibly().onExit().join();
    }
  }
}
