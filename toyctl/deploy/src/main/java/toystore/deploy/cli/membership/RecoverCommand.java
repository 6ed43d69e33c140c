package toystore.deploy.cli.membership;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_DIRECTORY;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;
import static toystore.toyctl.cli.context.SettingsCheck.RECORDED_REPLICAS;
import static toystore.toyctl.cli.context.SettingsCheck.USABLE_FILE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.backup.cli.FinalVerification;
import toystore.backup.cli.RestoreReport;
import toystore.backup.recovery.LastHost;
import toystore.internal.stored.journal.RestoreEffects;
import toystore.internal.time.Deadline;
import toystore.runtime.notes.Rescues;
import toystore.settings.NodeChanges;
import toystore.settings.RecoveryFiles;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.NamedNodes;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.datadir.StartObstacles;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodePorts;

/** {@code toyctl recover} */
@Command(
    name = "recover",
    description = {
      "Makes this host the whole store, after the other hosts are lost for good.",
      "It keeps all orders, checkouts and cancellations that this host has, corrects the stock, starts the nodes, and verifies the store. What only the other hosts had is lost, and they can never return with their data. If the command is interrupted, run it again.",
      "Afterwards, 'toyctl member replace' adds hosts."
    })
public final class RecoverCommand extends ToyctlCommand {
  private static final Duration START_TIME = Duration.ofMinutes(10);
  private static final String WITHOUT_QUESTION = "toyctl recover --yes";

  @Option(names = "--yes", description = "Do not ask first.")
  private boolean yes;

  /**
   * The JSON output. The components {@code orders}, {@code lastOrder}, {@code closedCheckouts},
   * {@code tokens} and {@code endedWaiting} are null if an earlier run of the command has already
   * recovered the store.
   *
   * @param orders the number of recovered orders
   * @param lastOrder when the newest order was placed, or null if there are no orders
   * @param closedCheckouts the reserved checkouts that the recovery has closed
   * @param tokens the names of the valid access tokens
   * @param endedWaiting the number of waiting checkouts that have expired
   */
  record Recovered(
      List<String> nodes,
      List<String> lost,
      @Nullable Long orders,
      @Nullable String lastOrder,
      List<String> warnings,
      @Nullable List<RestoreEffects.Reservation> closedCheckouts,
      @Nullable List<String> tokens,
      @Nullable Long endedWaiting) {
    String text() {
      return (orders == null ? "the store was recovered before" : "recovered " + orders + " orders")
          + (lastOrder == null ? "" : ", the last one from " + lastOrder)
          + "; the store now consists of "
          + String.join(", ", nodes);
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path data = context.dataDirectory();
    StoreConfig config =
        context.settings().load(USABLE_FILE, OWN_DIRECTORY, OWN_PORTS, RECORDED_REPLICAS);
    ClusterFile.requireNoEngineChange(data);
    new StartObstacles(data).requireOneHistory(config);
    if (LastHost.hasOnlyLostReplicas(config, data)) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "this host",
          NodeChanges.LOST_HOST_ADVICE,
          "toyctl backup create --stopped");
    }
    LastHost host = new LastHost(config, data);
    var _ = NamedNodes.local(context, config, host.replicas().stream().map(Node::name).toList());
    try {
      RecoveryFiles files = new RecoveryFiles(data);
      boolean interrupted = files.hasPlan() && !files.isHeal();
      if (!interrupted && host.hasMajorities()) {
        if (files.isHeal()
            || config.topology().changes().lost().isEmpty()
            || !host.elsewhere().isEmpty()) {
          throw new ToyctlException(
              ExitCode.USAGE,
              "nothing to recover",
              "this host has a majority of the order replicas and of the catalog replicas",
              files.isHeal() ? new Rescues(config, data).resume() : "toyctl up");
        }
        return start(config, null);
      }
      LastHost.Result result = recover(config, host);
      return start(result.config(), result);
    } catch (InterruptedException e) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "interrupted",
          "the recovery may be incomplete; run the same command again",
          "toyctl recover",
          e);
    }
  }

  private LastHost.Result recover(StoreConfig config, LastHost host)
      throws IOException, InterruptedException {
    Path data = context.dataDirectory();
    NodeClient client = context.clients().nodes(config);
    host.requireAlone(client);
    if (!yes) {
      confirm(host);
      host.requireAlone(client);
    }
    context.interruption().interruptThisThread();
    RunFiles runs = new RunFiles(data);
    // Kill the nodes instead of stopping them gracefully. Without a majority in both groups, they
    // cannot complete a sale, and a kill loses nothing that they have acknowledged.
    context
        .clients()
        .cluster(config)
        .stop(runs.nodes(), true, Deadline.in(context.timeout()))
        .requireGone(true);
    try (Closeable _ = runs.lock(Deadline.in(context.timeout()))) {
      NodePorts.requireFree(config, host.replicas());
      NodeLauncher launcher =
          new NodeLauncher(context.distribution(), config, context.configFile(), data);
      LastHost.Result result = host.recover(launcher, RecoveryFiles.Task.STORE, output::progress);
      result.warnings().forEach(output::warn);
      return result;
    }
  }

  /**
   * Explains what the recovery loses, and asks the user to confirm. Unlike most questions of
   * toyctl, this one is not skipped if there is no terminal; the command fails instead.
   */
  private void confirm(LastHost host) throws IOException, InterruptedException {
    List<String> hosts = host.elsewhere().stream().map(Node::host).distinct().toList();
    String loss =
        "Orders, payments, cancellations, admissions, replacements of tickets, changes of products and revocations of tokens that this host has not received are lost, even if they were acknowledged; if it was down or cut off, that is everything since then. Their order numbers are given again, such codes of tickets work again, and reserved checkouts are closed. "
            + (hosts.isEmpty() ? "The other replicas" : String.join(" and ", hosts))
            + " can never return with their data";
    if (!output.canAsk()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "no confirmation",
          "there is no terminal to ask, and nothing was changed. " + loss,
          WITHOUT_QUESTION);
    }
    if (!output.confirm(loss + ".\nMake this host the whole store?", WITHOUT_QUESTION)) {
      throw new ToyctlException(
          ExitCode.FAILED, "recover", "nothing was stopped or changed", "toyctl status");
    }
  }

  private int start(StoreConfig config, LastHost.@Nullable Result result)
      throws IOException, InterruptedException {
    RestoreReport report =
        result == null
            ? null
            : RestoreReport.of(
                result.effects(),
                result.sales().orders(),
                config,
                "since this host was last in touch",
                null);
    if (report != null) {
      report.print(output);
    }
    var _ = context.clients().cluster(config).start(config.nodes(), Deadline.in(START_TIME));
    NodeChanges changes = config.topology().changes();
    Recovered recovered =
        new Recovered(
            config.nodes().stream().map(Node::name).toList(),
            changes.lost(),
            result == null ? null : result.sales().orders(),
            result == null || result.sales().orders() == 0
                ? null
                : Instant.ofEpochMilli(result.sales().lastOrderMs()).toString(),
            result == null || report == null
                ? List.of()
                : Stream.concat(result.warnings().stream(), report.warnings().stream()).toList(),
            report == null ? null : report.closed(),
            report == null ? null : report.tokens(),
            report == null ? null : report.waiting());
    output.outcome(recovered, recovered::text);
    int exitCode = FinalVerification.run(context, config);
    output.hint(
        "toyctl config pack NEW --replaces "
            + ShellWord.quoted(changes.lostNodes().getLast().host())
            + "   # one host tolerates no failure");
    return exitCode;
  }
}
