package toystore.toyctl.cli.run;

import static toystore.toyctl.cli.context.SettingsCheck.STARTABLE;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.internal.message.NodeStatus;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.ConfigException;
import toystore.settings.EngineChange;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.HostOption;
import toystore.toyctl.cli.context.InterruptedStart;
import toystore.toyctl.cli.context.StoreClients;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WaitOption;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.training.AotCacheTraining;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.StoreErrors;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.EarlierBuild;
import toystore.toyctl.cluster.process.NodeProcess;
import toystore.toyctl.cluster.status.MonitoringService;

/** {@code toyctl up} */
@Command(
    name = "up",
    description =
        "Starts all nodes of this host that are not running, and waits until the store accepts"
            + " purchases.")
public final class UpCommand extends ToyctlCommand {
  @Mixin private final HostOption host = new HostOption();

  @Mixin private final FirstProducts firstProducts = new FirstProducts();

  @Option(
      names = "--frontends",
      paramLabel = "N",
      description =
          "Number of front ends (default: the present number). Later starts use the same number.")
  private @Nullable Integer frontends;

  @Mixin private final WaitOption wait = new WaitOption("the store is ready", 60);

  @Option(
      names = "--supervise",
      description = "Start a supervisor: a background process that restarts nodes that crash.")
  private boolean supervise;

  @Option(
      names = "--monitoring",
      description =
          "Also start Prometheus and Grafana, if they are installed, with the dashboards and alerts"
              + " of the store.")
  private boolean monitoring;

  @Option(
      names = "--skip-cache",
      description =
          "Do not create the start-up caches of a store on several hosts or with the engine ratis,"
              + " which takes a minute or two once. Without them, the nodes start more slowly.")
  private boolean skipCache;

  /** The JSON output. */
  record Up(
      List<String> started,
      List<String> alreadyRunning,
      @Nullable String leader,
      String url,
      double seconds,
      @Nullable Long supervisor,
      List<MonitoringService> monitoring) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    StoreConfig config = withRequestedFrontEnds(context.settings().load(STARTABLE));
    List<Node> local = host.nodes(config);
    Cluster cluster = context.clients().cluster(config);
    Path products = firstProducts.prepare(context, cluster);
    createCaches(config, !cluster.hasCatalog());
    List<AddOn> addOns = AddOn.installed();
    Deadline deadline = wait.deadline();
    long begin = System.nanoTime();
    context.interruption().interruptThisThread();
    addOns.forEach(addOn -> addOn.beforeUp(context));
    try {
      List<NodeProcess> started = cluster.launch(local, products, deadline);
      Map<Node, NodeStatus> ready = cluster.awaitReady(awaited(config, local), started, deadline);
      Duration took = Duration.ofNanos(System.nanoTime() - begin);
      // The supervisor starts last. If it started earlier, it would restart nodes that fail to
      // start, and this command would not report their failures.
      Long supervisor = cluster.supervise(supervise, products, deadline).orElse(null);
      List<MonitoringService> observers = new ArrayList<>();
      for (AddOn addOn : addOns) {
        observers.addAll(addOn.startMonitoring(context, config, monitoring));
      }
      EarlierBuild.warnings(context.distribution(), context.dataDirectory()).forEach(output::warn);
      for (AddOn addOn : addOns) {
        addOn.afterUp(context);
      }
      if (areSalesStopped(config)) {
        throw StoreErrors.salesStopped();
      }
      report(config, local, started, ready, took, supervisor, observers);
    } catch (InterruptedException e) {
      throw InterruptedStart.error(cluster, local, e);
    } finally {
      addOns.forEach(addOn -> addOn.endUp(context));
    }
    return ExitCode.OK;
  }

  /**
   * Returns whether the store has stopped its sales because it was rolled back. Asks all order
   * replicas instead of one, because a follower may not yet know that the sales have just been
   * stopped.
   */
  private boolean areSalesStopped(StoreConfig config) throws InterruptedException {
    List<Node> replicas = config.nodes(Role.ORDER);
    return context
        .clients()
        .nodes(config)
        .probeAll(replicas, Duration.ofSeconds(2))
        .values()
        .stream()
        .anyMatch(probe ->
            probe instanceof ProbeResult.Answered answer
                && answer.status().details().salesStopped() != null);
  }

  /**
   * Creates the JVM's start-up caches, if they are missing, by running a temporary store under load
   * for a minute or two. With the built-in engine, this method does so only for a new store on
   * several hosts. With another engine, it does so for any store.
   */
  private void createCaches(StoreConfig config, boolean isNew) throws InterruptedException {
    Engine engine = config.replication().engine();
    boolean oneHost = config.nodes().stream().map(Node::host).distinct().count() == 1;
    if ((engine == Engine.BUILTIN && (oneHost || !isNew))
        || skipCache
        || !context.distribution().lacksAotCaches(engine)) {
      return;
    }
    output.progress(
        "creating the start-up cache of the engine "
            + EngineChange.name(engine)
            + ", which takes a minute or two and happens only once");
    context.interruption().interruptThisThread();
    try {
      AotCacheTraining.runLong(context.distribution(), engine);
    } catch (IOException | ToyctlException e) {
      output.warn(
          "there is no start-up cache, so the store starts more slowly: " + ErrorText.reason(e));
    }
  }

  private StoreConfig withRequestedFrontEnds(StoreConfig config) {
    if (frontends == null) {
      return config;
    }
    List<Node> present = config.nodes(Role.FRONTEND);
    if (frontends < present.size()) {
      List<String> tooMany =
          present.stream().limit(present.size() - Math.max(frontends, 1)).map(Node::name).toList();
      throw new ToyctlException(
          ExitCode.USAGE,
          "--frontends",
          "the store has " + present.size() + " front ends; this command can only add more",
          tooMany.isEmpty() ? "toyctl down" : "toyctl stop " + String.join(" ", tooMany));
    }
    try {
      return config.withFrontends(frontends);
    } catch (ConfigException e) {
      throw new ToyctlException(
          ExitCode.USAGE, "--frontends", ErrorText.reason(e), "toyctl up --help", e);
    }
  }

  /**
   * Returns the nodes for which the command waits: all nodes of this host, and at least one front
   * end, because a ready front end shows that the store accepts purchases. The front ends of other
   * hosts can be down for a long time, so they are included only if this host has no front end.
   */
  private static List<Node> awaited(StoreConfig config, List<Node> local) {
    return local.stream().anyMatch(node -> node.role() == Role.FRONTEND)
        ? local
        : Stream.concat(config.nodes(Role.FRONTEND).stream(), local.stream()).toList();
  }

  private void report(
      StoreConfig config,
      List<Node> local,
      List<NodeProcess> started,
      Map<Node, NodeStatus> ready,
      Duration took,
      @Nullable Long supervisor,
      List<MonitoringService> observers) {
    List<String> names = started.stream().map(process -> process.node().name()).toList();
    String leader =
        ready.entrySet().stream()
            .filter(entry -> entry.getKey().role() == Role.FRONTEND)
            .map(entry -> entry.getValue().leader())
            .filter(name -> name != null)
            .findFirst()
            .orElse(null);
    Up up =
        new Up(
            names,
            local.stream().map(Node::name).filter(name -> !names.contains(name)).toList(),
            leader,
            urls(config).getFirst(),
            took.toMillis() / 1e3,
            supervisor,
            observers);
    output.outcome(
        up,
        () ->
            (names.isEmpty()
                    ? "all nodes were already running"
                    // Avoid String.format, which is slow at first because it loads locale data.
                    : "started " + String.join(", ", names) + " in " + tenths(took) + " s")
                + (leader == null ? "" : "; " + leader + " leads")
                + "; the store is available at "
                + String.join(", ", urls(config))
                + (supervisor == null ? "" : "; supervised, pid " + supervisor)
                + "\nits console is at "
                + up.url()
                + "/console, and its box office at "
                + up.url()
                + "/office"
                + observers.stream()
                    .map(service -> "\n" + service.line())
                    .collect(Collectors.joining()));
  }

  /** Formats a duration as seconds with one decimal, for example {@code 2.4}. */
  public static String tenths(Duration time) {
    long tenths = (time.toMillis() + 50) / 100;
    return tenths / 10 + "." + tenths % 10;
  }

  private static List<String> urls(StoreConfig config) {
    return StoreClients.frontEndUrls(config);
  }
}
