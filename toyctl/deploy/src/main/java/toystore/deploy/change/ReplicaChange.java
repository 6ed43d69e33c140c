package toystore.deploy.change;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import toystore.db.log.tls.CertificateFiles;
import toystore.deploy.change.GroupMemberReader.GroupMember;
import toystore.internal.call.RefusedCallException;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.NodeCalls;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.NodeChanges;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.DataWipe;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.nodes.WaitReason;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodePorts;

/**
 * Adds one replica to a running store, or removes one, while clients use the store.
 *
 * <p>A new replica is recorded in the data directory before it becomes a member of its group. A
 * removed replica is deleted from that record only in the last step. So the recorded replicas
 * always include all members, and each step can be repeated after toyctl was killed.
 */
public final class ReplicaChange {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The time limit for a request to change the members. It is longer than the time for which the
   * leader works on one such request.
   */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

  /**
   * The HTTP status codes of temporary refusals, after which a request to change the members is
   * retried.
   */
  private static final Set<Integer> MAY_SUCCEED_LATER = Set.of(409, 421, 503);

  /**
   * The least time that a search for the leader needs. Between two retries, the leader is looked up
   * again only if this much time remains before the deadline. With less time, the search could time
   * out and wrongly report that the group has no leader.
   */
  private static final Duration SHORTEST_SEARCH = Duration.ofSeconds(1);

  private static final Duration POLL = Duration.ofMillis(100);

  /**
   * The fewest replicas that must remain in a group after a removal. With fewer, the loss of a
   * single disk would lose orders.
   */
  private static final int FEWEST_REPLICAS = 2;

  private final StoreConfig config;
  private final Path data;
  private final NodeClient client;
  private final Cluster cluster;
  private final LeadershipChange leadership;
  private final Consumer<String> progress;

  /**
   * Creates an object for one change.
   *
   * @param config the settings, which must list the replica that is added or removed
   * @param progress receives a sentence after each step
   */
  public ReplicaChange(
      StoreConfig config,
      Path data,
      NodeClient client,
      Cluster cluster,
      Consumer<String> progress) {
    this.config = config;
    this.data = data;
    this.client = client;
    this.cluster = cluster;
    this.leadership = new LeadershipChange(config, client);
    this.progress = progress;
  }

  /**
   * Starts a new replica, and adds it to its group. The replica becomes a member once it has nearly
   * caught up with the leader. Steps that an interrupted earlier call has completed are skipped.
   *
   * @return the names of all members
   */
  public List<String> add(Node added, Deadline deadline) throws IOException, InterruptedException {
    requireCertificate(added);
    // The group cannot distinguish a new replica from one that has lost its files, and has thus
    // forgotten its votes and entries. To be safe, a replica without files needs an answer from
    // every other replica before it joins. So all of them must be ready.
    List<Node> silent = notReady(others(added));
    if (!silent.isEmpty()) {
      List<String> names = silent.stream().map(Node::name).toList();
      throw new ToyctlException(
          ExitCode.NOT_RUNNING,
          added.name(),
          "a replica can be added only while all others are ready; "
              + WaitReason.enumerate(names)
              + (names.size() == 1 ? " is not" : " are not"),
          "toyctl start " + String.join(" ", names));
    }
    if (spreadsAutomatically(config, added)) {
      new NodeChangesClient(config, client).publish(data);
    } else {
      recordOnThisHost(added, deadline);
    }
    for (Node frontEnd : config.nodes(Role.FRONTEND)) {
      awaitKnownTo(frontEnd, added, deadline);
    }
    var _ = cluster.launch(List.of(added), null, deadline);
    progress.accept(
        added.name()
            + " has started and copies the "
            + (added.role() == Role.ORDER ? "orders" : "catalog"));
    List<String> members = change("add", added, deadline);
    var _ = cluster.start(List.of(added), deadline);
    return members;
  }

  /**
   * Returns whether all hosts learn automatically, through {@link NodeChanges}, that this replica
   * is added or removed. This is true for catalog replicas, and for replicas that {@code
   * NodeChanges} already lists as added.
   *
   * <p>For any other order replica, the user must run {@code toyctl member add} or {@code toyctl
   * member remove} on each host. The advantage is that the name of such a replica can be used again
   * after its removal. {@code NodeChanges} never allows a removed name to return.
   */
  public static boolean spreadsAutomatically(StoreConfig config, Node replica) {
    return replica.role() == Role.CATALOG || config.topology().changes().added().contains(replica);
  }

  /** Returns "order replicas" or "catalog replicas", for messages. */
  public static String groupName(Role role) {
    return NodeLauncher.roleName(role) + " replicas";
  }

  /** Records a new replica in the data directory, so that the nodes of this host can reach it. */
  public void recordOnThisHost(Node added, Deadline deadline)
      throws IOException, InterruptedException {
    try (Closeable _ = new RunFiles(data).lock(deadline)) {
      ClusterFile.recordMembers(data, config, added.name());
    }
  }

  /**
   * Removes a replica from its group. If the replica is the leader, the leadership is first moved
   * to another member.
   */
  void leaveGroup(Node removed, Deadline deadline) throws InterruptedException {
    requireMajorityWithout(removed);
    boolean answers = client.probe(removed, PROBE_TIMEOUT) instanceof ProbeResult.Answered;
    if (answers) {
      leadership.moveAwayFrom(removed, deadline);
    }
    try {
      var _ = change("remove", removed, deadline);
    } catch (ToyctlException | InterruptedException e) {
      if (answers) {
        leadership.acceptAgain(List.of(removed), e);
      }
      throw e;
    }
    progress.accept(removed.name() + " is no longer a member");
  }

  /**
   * Removes a replica. If it runs on this host, also stops it and deletes its files.
   *
   * @return the names of the remaining members
   */
  public List<String> remove(Node removed, Deadline deadline)
      throws IOException, InterruptedException {
    cluster.requireOwnProcess(removed);
    leaveGroup(removed, deadline);
    if (NodePorts.isLocal(removed)) {
      cluster.stop(List.of(removed.name()), false, deadline).requireGone(false);
    }
    // Until the lock is released, no other command can start the replica.
    try (Closeable _ = new RunFiles(data).lock(deadline)) {
      requireStopped(removed);
      // Remove the replica from its group a second time, because another command may have added it
      // again before it stopped.
      List<String> members =
          change("remove", removed, Deadline.in(deadline.atMost(REQUEST_TIMEOUT)));
      DataWipe.node(data, removed.name());
      if (spreadsAutomatically(config, removed)) {
        new NodeChangesClient(config.withChanges(NodeChanges.removing(removed)), client)
            .publish(data);
      } else {
        List<Node> left = new ArrayList<>(config.nodes());
        left.remove(removed);
        ClusterFile.recordMembers(data, config.withNodes(left), removed.name());
      }
      return members;
    }
  }

  private void requireStopped(Node removed) throws InterruptedException {
    if (cluster.running().contains(removed.name())) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          removed.name(),
          "another command has started this replica again, so its files were not deleted",
          "toyctl member remove " + removed.name());
    }
  }

  private void requireCertificate(Node added) {
    if (config.security().encrypted()) {
      Path certificate =
          new CertificateFiles(config.security().certificateDirectory()).of(added.name());
      if (!Files.exists(certificate)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            added.name(),
            "the replica has no certificate (" + certificate + "); issue one, and run this again",
            "toyctl certs issue " + added.name());
      }
    }
  }

  private List<Node> others(Node node) {
    return config.nodes(node.role()).stream().filter(other -> !other.equals(node)).toList();
  }

  List<Node> notReady(List<Node> nodes) throws InterruptedException {
    return Readiness.notReady(client, nodes, PROBE_TIMEOUT);
  }

  private void requireMajorityWithout(Node removed) throws InterruptedException {
    // Count only voting members. The settings can also list replicas that have not joined yet or
    // have already left.
    List<GroupMember> members =
        new GroupMemberReader(config, client)
            .read(removed.role()).stream()
                .filter(member -> !Boolean.FALSE.equals(member.votes()))
                .toList();
    List<Node> others =
        members.stream()
            .map(GroupMember::node)
            .filter(name -> !name.equals(removed.name()))
            .map(config::node)
            .toList();
    if (others.size() < Math.min(FEWEST_REPLICAS, members.size())) {
      throw new ToyctlException(
          ExitCode.USAGE,
          removed.name(),
          "the store needs at least "
              + FEWEST_REPLICAS
              + " "
              + groupName(removed.role())
              + "; add another one first",
          "toyctl member add --help");
    }
    List<String> names = notReady(others).stream().map(Node::name).toList();
    if (others.size() - names.size() <= others.size() / 2) {
      throw new ToyctlException(
          ExitCode.NOT_RUNNING,
          removed.name(),
          "without this replica, no majority of the others would be ready; not ready: "
              + String.join(", ", names),
          "toyctl start " + String.join(" ", names));
    }
  }

  /**
   * Waits until a running front end lists the new replica among the store's nodes. Front ends must
   * be able to reach the replica before it can become the leader.
   */
  private void awaitKnownTo(Node frontEnd, Node added, Deadline deadline)
      throws InterruptedException {
    Deadline limitForOtherHosts = Deadline.in(deadline.atMost(REQUEST_TIMEOUT));
    while (client.probe(frontEnd, PROBE_TIMEOUT) instanceof ProbeResult.Answered
        && !knows(frontEnd, added)) {
      if (limitForOtherHosts.passed()
          && !spreadsAutomatically(config, added)
          && !NodePorts.isLocal(frontEnd)) {
        throw new ToyctlException(
            ExitCode.FAILED,
            added.name(),
            frontEnd.name()
                + " does not know this replica; first run this command on "
                + frontEnd.host(),
            "toyctl member add --help");
      }
      if (deadline.passed()) {
        throw new ToyctlException(
            ExitCode.TIMED_OUT,
            added.name(),
            frontEnd.name()
                + " does not know this replica yet. If a settings file lists the nodes, it must"
                + " also list this one, and the front end must use the file",
            "toyctl restart " + frontEnd.name());
      }
      deadline.pause(POLL);
    }
  }

  private boolean knows(Node frontEnd, Node added) throws InterruptedException {
    try {
      for (JsonNode node : client.cluster(frontEnd, PROBE_TIMEOUT).path("nodes")) {
        if (node.path("node").asString().equals(added.name())) {
          return true;
        }
      }
      return false;
    } catch (IOException _) {
      // The caller asks again, and reports the front end if it never answers.
      return false;
    }
  }

  /**
   * Asks the leader to add or remove a member, and retries until it succeeds or the deadline
   * passes. Returns the names of the resulting members.
   */
  private List<String> change(String action, Node node, Deadline deadline)
      throws InterruptedException {
    Node leader = config.node(leadership.awaitLeader(node.role(), deadline));
    var change =
        action.equals("add")
            ? new NodeCalls.MemberChange(node.name(), null)
            : new NodeCalls.MemberChange(null, node.name());
    String lastAnswer = "";
    while (true) {
      String reason;
      try {
        return client
            .ask(leader, NodeCalls.CHANGE_MEMBERS.with(change), deadline.atMost(REQUEST_TIMEOUT))
            .members();
      } catch (RefusedCallException e) {
        reason = e.problem().message();
        lastAnswer = "; the last answer was: " + reason;
        if (!MAY_SUCCEED_LATER.contains(e.status())) {
          throw new ToyctlException(
              ExitCode.FAILED,
              node.name(),
              leader.name() + " has not changed the members: " + reason,
              "toyctl logs " + leader.name());
        }
      } catch (IOException e) {
        reason = ErrorText.reason(e) + lastAnswer;
      }
      if (action.equals("add")) {
        cluster.requireRunning(node);
      }
      deadline.pause(POLL);
      if (deadline.passed()) {
        throw new ToyctlException(
            ExitCode.TIMED_OUT,
            node.name(),
            "the members have not changed after " + deadline.inWords() + ": " + reason,
            "toyctl member " + action + " " + node.name());
      }
      if (deadline.left().compareTo(SHORTEST_SEARCH) > 0) {
        leader = config.node(leadership.awaitLeader(node.role(), deadline));
      }
    }
  }
}
