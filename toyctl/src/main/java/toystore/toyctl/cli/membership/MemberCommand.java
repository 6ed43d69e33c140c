package toystore.toyctl.cli.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.ApiHttpClient;
import toystore.client.Deadline;
import toystore.config.ConfigException;
import toystore.config.RecordedSettings;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology;
import toystore.config.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.SecondsConverter;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.change.GroupMemberReader;
import toystore.toyctl.cluster.change.GroupMemberReader.GroupMember;
import toystore.toyctl.cluster.change.ReplicaChange;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.NodePorts;

/** {@code toyctl member …} */
@Command(
    name = "member",
    description = {
      "Lists the order replicas, and adds or removes one while clients use the store.",
      "If a command is interrupted, run it again."
    },
    synopsisSubcommandLabel = "(list | add | remove)")
public final class MemberCommand {

  /** The JSON output after a change. */
  record Members(List<String> members) {
    String text(String change) {
      return change + "; the order replicas are now " + String.join(", ", members);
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

  /** The settings of a store whose members can change. */
  private static StoreConfig changeable(CommandContext context) throws InterruptedException {
    StoreConfig config = context.ownConfig();
    ClusterFile.requireNoEngineChange(context.dataDirectory());
    // A new host of a store has no data directory yet.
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

  private static ReplicaChange change(
      CommandContext context, StoreConfig config, ApiHttpClient http) {
    return new ReplicaChange(
        config,
        context.dataDirectory(),
        new NodeClient(http, config),
        context.cluster(config, http),
        context.output()::progress);
  }

  private static ToyctlException interrupted(String change, Node node, InterruptedException cause) {
    return new ToyctlException(
        ExitCode.FAILED,
        "interrupted",
        "the change of the order replicas may be incomplete; run the same command again",
        "toyctl member " + change + " " + node.name(),
        cause);
  }

  private static void warnIfEven(CommandContext context, List<String> members) {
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
  public static final class ListCommand implements Callable<Integer> {
    private final CommandContext context;

    public ListCommand(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
      StoreConfig config = context.config();
      try (ApiHttpClient http = new ApiHttpClient()) {
        List<GroupMember> members =
            new GroupMemberReader(config, new NodeClient(http, config)).read(Role.ORDER);
        context.output().data(members, () -> table(members));
      }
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
        "Adds an order replica to a running store.",
        "The replica first copies all orders. It counts for a majority after it has caught up. All"
            + " other order replicas must be ready.",
        "If the store has several hosts, add the replica to the settings file of each host. Then run"
            + " this command on each host, and last on the host of the new replica."
      })
  public static final class AddCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
        paramLabel = "NODE",
        description = "Name of the new replica: order- and its id, such as order-4.")
    private String name = "";

    @Option(
        names = "--wait-timeout",
        paramLabel = "SECONDS",
        converter = SecondsConverter.class,
        description = "How long to wait until the replica has caught up (default: 300).")
    private Duration waitTimeout = Duration.ofMinutes(5);

    public AddCommand(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      StoreConfig present = changeable(context);
      StoreConfig config = withNode(present);
      Node added = config.node(name);
      context.interruption().interruptThisThread();
      try (ApiHttpClient http = new ApiHttpClient()) {
        if (!NodePorts.isLocal(added)) {
          RecordedSettings recorded = ClusterFile.read(context.dataDirectory());
          if (recorded == null || !recorded.nodes().contains(added)) {
            change(context, config, http).recordOnThisHost(added, Deadline.in(waitTimeout));
          }
          RemoteReplica remote = new RemoteReplica(name, added.host());
          context.output().outcome(remote, remote::text);
          return ExitCode.OK;
        }
        if (new GroupMemberReader(config, new NodeClient(http, config))
            .read(Role.ORDER).stream()
                .anyMatch(
                    member -> member.node().equals(name) && Boolean.TRUE.equals(member.votes()))) {
          throw new ToyctlException(
              ExitCode.USAGE, name, "this node is already a member", "toyctl member list");
        }
        try {
          Members members =
              new Members(change(context, config, http).add(added, Deadline.in(waitTimeout)));
          context.output().outcome(members, () -> members.text(name + " is a member"));
          warnIfEven(context, members.members());
        } catch (InterruptedException e) {
          throw interrupted("add", added, e);
        }
      }
      return ExitCode.OK;
    }

    /** Adds the new node to the settings, unless a settings file or an earlier call has done so. */
    private StoreConfig withNode(StoreConfig config) {
      Node listed =
          config.nodes().stream().filter(node -> node.name().equals(name)).findFirst().orElse(null);
      if (listed != null) {
        requireOrderReplica(listed);
        return config;
      }
      Node node = Topology.newOrderReplica(name, config.nodes(Role.ORDER).getFirst().host());
      if (node == null) {
        throw new ToyctlException(
            ExitCode.USAGE,
            name,
            "only order replicas can be added; their names are order-1 to order-99",
            "toyctl member add " + nextName(config));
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
        requireListed(changed, node);
        return changed;
      } catch (ConfigException e) {
        throw new ToyctlException(
            ExitCode.USAGE, name, ErrorText.reason(e), "toyctl member add " + nextName(config), e);
      }
    }

    private static String nextName(StoreConfig config) {
      return "order-" + (config.nodes(Role.ORDER).getFirst().id() + 1);
    }

    /** A settings file that lists the nodes takes precedence over the data directory. */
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
                + ", role: order, id: "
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

  private static void requireOrderReplica(Node node) {
    if (node.role() != Role.ORDER) {
      throw new ToyctlException(
          ExitCode.USAGE,
          node.name(),
          node.role() == Role.FRONTEND
              ? "front ends are not members of a group"
              : "the number of catalog replicas cannot change",
          node.role() == Role.FRONTEND ? "toyctl up --frontends 2" : "toyctl member list");
    }
  }

  /** {@code toyctl member remove NODE} */
  @Command(
      name = "remove",
      description = {
        "Removes an order replica from a running store, stops it and deletes its files.",
        "If the replica leads, another one leads first. The other replicas have all orders.",
        "If the store has several hosts, run this command on each host that still exists, first on"
            + " the host of the replica."
      })
  public static final class RemoveCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
        paramLabel = "NODE",
        completionCandidates = NodeNameCandidates.class,
        description = "Name of an order replica, such as order-4.")
    private String name = "";

    @Option(
        names = "--wait-timeout",
        paramLabel = "SECONDS",
        converter = SecondsConverter.class,
        description = "How long to wait until the replica is removed and stopped (default: 60).")
    private Duration waitTimeout = Duration.ofSeconds(60);

    public RemoveCommand(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      StoreConfig config = changeable(context);
      Node removed = context.node(config, name);
      requireOrderReplica(removed);
      context.interruption().interruptThisThread();
      try (ApiHttpClient http = new ApiHttpClient()) {
        try {
          Members members =
              new Members(change(context, config, http).remove(removed, Deadline.in(waitTimeout)));
          String done = NodePorts.isLocal(removed) ? " is removed and stopped" : " is removed";
          context.output().outcome(members, () -> members.text(removed.name() + done));
          if (hasOtherHosts(config)) {
            context
                .output()
                .warn(
                    "on each host, run this command and delete "
                        + name
                        + " from the settings file");
          }
          warnIfEven(context, members.members());
          warnIfListed(removed);
        } catch (InterruptedException e) {
          throw interrupted("remove", removed, e);
        }
      }
      return ExitCode.OK;
    }

    private void warnIfListed(Node removed) {
      Path file = context.configFile();
      if (file != null
          && StoreConfig.load(file, ClusterFile.read(context.dataDirectory()))
              .nodes()
              .contains(removed)) {
        context
            .output()
            .warn("delete " + removed.name() + " from the list of nodes in " + file + " too");
      }
    }
  }
}
