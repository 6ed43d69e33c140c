package toystore.deploy.cli.membership;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_DIRECTORY;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.deploy.change.GroupMemberReader;
import toystore.deploy.change.GroupMemberReader.GroupMember;
import toystore.deploy.change.NodeChangesClient;
import toystore.deploy.change.ReplicaChange;
import toystore.settings.ConfigException;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.NamedNodes;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodePorts;

/** {@code toyctl member …} */
@Command(
    name = "member",
    description = {
      "Lists, adds or removes replicas, or adds or replaces a host, while clients use the store.",
      "If a command is interrupted, run it again."
    },
    synopsisSubcommandLabel = "(list | add | remove | join | replace)",
    subcommands = {
      MemberCommand.ListCommand.class,
      MemberCommand.AddCommand.class,
      MemberCommand.RemoveCommand.class,
      JoinHostCommand.class,
      ReplaceHostCommand.class
    })
public final class MemberCommand {

  /** The JSON output after a change. */
  record Members(List<String> members) {
    String text(String change, Role role) {
      return change
          + "; the "
          + ReplicaChange.groupName(role)
          + " are now "
          + String.join(", ", members);
    }
  }

  /** The JSON output on a host that does not run the new replica. */
  record RemoteReplica(String node, String host) {
    String text() {
      return "this host knows "
          + node
          + " now; run the same command on all other hosts, and last on "
          + host;
    }
  }

  /**
   * Loads the settings, and checks that the members can be changed: a store must exist, and no
   * change of its engine may be in progress.
   */
  private static StoreConfig changeable(CommandContext context) throws InterruptedException {
    StoreConfig config = context.settings().load(OWN_DIRECTORY, OWN_PORTS);
    ClusterFile.requireNoEngineChange(context.dataDirectory());
    // A missing store is an error only if all nodes are local. With several hosts, this may be a
    // new host that has no data directory yet.
    if (ClusterFile.read(context.dataDirectory()) == null && !hasOtherHosts(config)) {
      throw new ToyctlException(
          ExitCode.NOT_RUNNING,
          "data directory " + context.dataDirectory(),
          "no store was started in this directory",
          "toyctl up");
    }
    return config;
  }

  private static boolean hasOtherHosts(StoreConfig config) {
    return !config.nodes().stream().allMatch(NodePorts::isLocal);
  }

  private static ReplicaChange change(CommandContext context, StoreConfig config) {
    return new ReplicaChange(
        config,
        context.dataDirectory(),
        context.clients().nodes(config),
        context.clients().cluster(config),
        context.output()::progress);
  }

  private static ToyctlException interrupted(String change, Node node, InterruptedException cause) {
    return new ToyctlException(
        ExitCode.FAILED,
        "interrupted",
        "the change of the replicas may be incomplete; run the same command again",
        "toyctl member " + change + " " + node.name(),
        cause);
  }

  static void warnIfEven(CommandContext context, List<String> members) {
    int count = members.size();
    if (count % 2 == 0) {
      context
          .output()
          .warn(
              count
                  + " replicas tolerate the failure of "
                  + (count / 2 - 1)
                  + ", as "
                  + (count - 1)
                  + " do; an odd number is better");
    }
  }

  /** {@code toyctl member list} */
  @Command(name = "list", description = "Lists the order replicas.")
  public static final class ListCommand extends ToyctlCommand {
    @Option(names = "--catalog", description = "List the catalog replicas instead.")
    private boolean catalog;

    @Override
    public Integer call() throws InterruptedException {
      StoreConfig config = context.settings().load(OWN_PORTS);
      List<GroupMember> members =
          new GroupMemberReader(config, context.clients().nodes(config))
              .read(catalog ? Role.CATALOG : Role.ORDER);
      output.data(members, () -> table(members));
      return ExitCode.OK;
    }

    private static String table(List<GroupMember> members) {
      TextTable table = new TextTable("NODE", "ID", "ADDRESS", "MEMBER", "STATE");
      for (GroupMember member : members) {
        table.row(
            member.node(),
            Integer.toString(member.id()),
            member.address(),
            member.role(),
            member.state() + (member.leads() ? ", leads" : ""));
      }
      return table.render();
    }
  }

  /** {@code toyctl member add NODE} */
  @Command(
      name = "add",
      description = {
        "Adds an order replica or a catalog replica to a running store.",
        "The replica first copies all data. It counts for a majority after it has caught up. All"
            + " other replicas of its group must be ready.",
        "If the store has several hosts, add the replica to the settings file of each host. Then run"
            + " this command on each host, and last on the host of the new replica. For a catalog"
            + " replica, both steps are needed only on its own host."
      })
  public static final class AddCommand extends ToyctlCommand {
    @Parameters(
        paramLabel = "NODE",
        description = "Name of the new replica: order- or catalog- and its id, such as order-4.")
    private String name = "";

    @Mixin private final WaitOption wait = new WaitOption("the replica has caught up", 300);

    @Override
    public Integer call() throws IOException, InterruptedException {
      StoreConfig present = changeable(context);
      StoreConfig config = withNode(present);
      Node added = config.node(name);
      requireCatalogs(config, added);
      context.interruption().interruptThisThread();
      if (added.role() == Role.CATALOG) {
        config = withCatalogReplica(config, added);
      }
      if (!NodePorts.isLocal(added)) {
        RecordedSettings recorded = ClusterFile.read(context.dataDirectory());
        if (recorded == null || !recorded.nodes().contains(added)) {
          change(context, config).recordOnThisHost(added, wait.deadline());
        }
        RemoteReplica remote = new RemoteReplica(name, added.host());
        output.outcome(remote, remote::text);
        return ExitCode.OK;
      }
      if (new GroupMemberReader(config, context.clients().nodes(config))
          .read(added.role()).stream()
              .anyMatch(
                  member -> member.node().equals(name) && Boolean.TRUE.equals(member.votes()))) {
        throw new ToyctlException(
            ExitCode.USAGE, name, "this node is already a member", "toyctl member list");
      }
      try {
        Members members = new Members(change(context, config).add(added, wait.deadline()));
        output.outcome(members, () -> members.text(name + " is a member", added.role()));
        warnIfEven(context, members.members());
      } catch (InterruptedException e) {
        throw interrupted("add", added, e);
      }
      return ExitCode.OK;
    }

    /**
     * Refuses a new order replica if it would spread the store over several hosts while all catalog
     * replicas stay on one host. That layout is unsafe because a restore runs separately on each
     * host. If the catalog's host missed a restore, the store would have the restored orders, but
     * would sell from the stock that the catalog had before the restore.
     *
     * <p>A store that already has this layout is not checked, so that it can still replace its
     * order replicas.
     */
    private static void requireCatalogs(StoreConfig config, Node added) {
      List<Node> others = config.nodes().stream().filter(node -> !node.equals(added)).toList();
      if (added.role() == Role.ORDER
          && config.nodes(Role.ORDER).size() > 1
          && config.topology().hasCatalogOnOneOfSeveralHosts()
          && !config.withNodes(others).topology().hasCatalogOnOneOfSeveralHosts()) {
        throw new ToyctlException(
            ExitCode.USAGE, added.name(), Topology.NEEDS_CATALOGS, "toyctl member join --help");
      }
    }

    /**
     * Returns the settings with the store's current replicas plus the new catalog replica. Any
     * other replicas that only the settings file lists are left out.
     */
    private StoreConfig withCatalogReplica(StoreConfig config, Node added)
        throws InterruptedException {
      var _ = NamedNodes.local(context, config, List.of(name));
      if (config.nodes(Role.CATALOG).size() == 1) {
        throw new ToyctlException(
            ExitCode.USAGE,
            name,
            "this node is already a member; further catalog replicas need other names",
            "toyctl member add " + config.topology().nextName(Role.CATALOG));
      }
      RecordedSettings recorded = ClusterFile.read(context.dataDirectory());
      StoreConfig known = recorded == null ? config : recorded.withRecordedReplicas(config);
      StoreConfig changed =
          new NodeChangesClient(known, context.clients().nodes(known))
              .fetch()
              .withChanges(NodeChanges.adding(added));
      var _ = NamedNodes.one(context, changed, name);
      return changed;
    }

    /** Adds the new node to the settings, unless a settings file or an earlier call has done so. */
    private StoreConfig withNode(StoreConfig config) {
      Node listed =
          config.nodes().stream().filter(node -> node.name().equals(name)).findFirst().orElse(null);
      if (listed != null) {
        requireReplica(listed);
        return config;
      }
      Node node = config.topology().newReplica(name);
      if (node == null) {
        throw new ToyctlException(
            ExitCode.USAGE,
            name,
            "only replicas can be added; their names are like order-4 or catalog-2",
            "toyctl member add " + config.topology().nextName(Role.ORDER));
      }
      if (hasOtherHosts(config) && context.configFile() == null) {
        throw new ToyctlException(
            ExitCode.USAGE,
            name,
            "the store has several hosts, so its settings file must name the host of this replica",
            "toyctl --config FILE member add " + name);
      }
      List<Node> nodes = new ArrayList<>(config.nodes());
      nodes.add(node);
      try {
        StoreConfig changed = config.withNodes(nodes);
        if (node.role() == Role.ORDER || hasOtherHosts(config)) {
          requireListed(changed, node);
        }
        return changed;
      } catch (ConfigException e) {
        throw new ToyctlException(
            ExitCode.USAGE,
            name,
            ErrorText.reason(e),
            "toyctl member add " + config.topology().nextName(node.role()),
            e);
      }
    }

    /**
     * Fails if the settings file has a list of nodes that lacks the new node. Such a list takes
     * precedence over the nodes recorded in the data directory, so the user must add the node
     * there.
     */
    private void requireListed(StoreConfig changed, Node node) {
      if (!StoreConfig.load(context.configFile(), RecordedSettings.of(changed))
          .nodes()
          .contains(node)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            name,
            context.configFile()
                + " lists the nodes of the store; first add this line to the list: - {name: "
                + node.name()
                + ", role: "
                + NodeLauncher.roleName(node.role())
                + ", id: "
                + node.id()
                + ", host: "
                + node.host()
                + ", port-offset: "
                + node.portOffset()
                + "}",
            null);
      }
    }
  }

  private static void requireReplica(Node node) {
    if (node.role() == Role.FRONTEND) {
      throw new ToyctlException(
          ExitCode.USAGE,
          node.name(),
          "front ends are not members of a group",
          "toyctl up --frontends 2");
    }
  }

  /** {@code toyctl member remove NODE} */
  @Command(
      name = "remove",
      description = {
        "Removes a replica from a running store, stops it and deletes its files.",
        "If the replica leads, another one leads first. The other replicas have all data.",
        "If the store has several hosts, run this command on each host that still exists, first on"
            + " the host of the replica. One host is enough for a catalog replica, and for a replica"
            + " that 'member replace' has added."
      })
  public static final class RemoveCommand extends ToyctlCommand {
    @Parameters(
        paramLabel = "NODE",
        completionCandidates = NodeNameCandidates.Replicas.class,
        description = "Name of a replica, such as order-4.")
    private String name = "";

    @Mixin private final WaitOption wait = new WaitOption("the replica is removed and stopped", 60);

    @Override
    public Integer call() throws IOException, InterruptedException {
      StoreConfig config = changeable(context);
      Node removed = NamedNodes.one(context, config, name);
      requireReplica(removed);
      context.interruption().interruptThisThread();
      try {
        Members members = new Members(change(context, config).remove(removed, wait.deadline()));
        String done = NodePorts.isLocal(removed) ? " is removed and stopped" : " is removed";
        output.outcome(members, () -> members.text(removed.name() + done, removed.role()));
        if (hasOtherHosts(config) && !ReplicaChange.spreadsAutomatically(config, removed)) {
          output.warn(
              "on each host, run this command and delete " + name + " from the settings file");
        }
        warnIfEven(context, members.members());
        warnIfListed(removed);
      } catch (InterruptedException e) {
        throw interrupted("remove", removed, e);
      }
      return ExitCode.OK;
    }

    private void warnIfListed(Node removed) {
      Path file = context.configFile();
      if (file != null
          && StoreConfig.load(file, ClusterFile.read(context.dataDirectory()))
              .nodes()
              .contains(removed)) {
        output.warn("delete " + removed.name() + " from the list of nodes in " + file + " too");
      }
    }
  }
}
