package toystore.toyctl.cli.context;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import toystore.client.Sales;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Transport;
import toystore.productfile.StoreCurrency;
import toystore.protocol.api.Seller;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.Lookups;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.StoreErrors.Topic;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.doctor.CertificateChecks;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.NodeLauncher;

/** Creates the clients with which a command reaches its store. They share their connections. */
public final class StoreClients {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration VERDICT_TIMEOUT = Duration.ofSeconds(2);

  private final GlobalOptions options;
  private final Invocation invocation;
  private final CommandOutput output;
  private final CommandSettings settings;
  private @Nullable ApiHttpClient http;
  private @Nullable StoreCalls lastStore;
  private @Nullable Seller seller;
  private @Nullable ZoneId typedZone;

  StoreClients(
      GlobalOptions options,
      Invocation invocation,
      CommandOutput output,
      CommandSettings settings) {
    this.options = options;
    this.invocation = invocation;
    this.output = output;
    this.settings = settings;
  }

  /**
   * Returns the HTTP client that all clients of this command share, and creates it on first use.
   */
  private synchronized ApiHttpClient http() {
    if (http == null) {
      http = new ApiHttpClient();
    }
    return http;
  }

  /** Closes the connections of all clients that this object has returned so far. */
  public synchronized void disconnect() {
    if (http != null) {
      http.close();
      http = null;
      lastStore = null;
    }
  }

  public NodeClient nodes(StoreConfig config) {
    return new NodeClient(http(), config);
  }

  public Cluster cluster(StoreConfig config) {
    return new Cluster(
        config,
        options.data,
        () ->
            new NodeLauncher(invocation.distribution().get(), config, options.config, options.data),
        nodes(config),
        notice -> {
          if (!output.isQuiet()) {
            output.warn(notice);
          }
        });
  }

  /** A client of the store in the data directory. */
  public StoreCalls store() throws InterruptedException {
    return store(settings.load(SettingsCheck.OWN_PORTS));
  }

  /**
   * Creates a client that prefers the first front end that answers, and uses the other front ends
   * if the preferred one fails.
   */
  public StoreCalls store(StoreConfig config) throws InterruptedException {
    Optional<String> problem = CertificateChecks.ownProblem(config);
    if (problem.isPresent()) {
      throw new ToyctlException(
          ExitCode.FAILED, "nothing was sent", problem.get(), "toyctl certs renew");
    }
    List<Node> all = frontEnds(config);
    StoreCalls store =
        new StoreCalls(
            new Transport(http(), frontEndUrls(config), firstToAnswer(config, all)),
            () -> nodes(config).whyNobodyCanBuy(VERDICT_TIMEOUT));
    lastStore = store;
    return store;
  }

  private int firstToAnswer(StoreConfig config, List<Node> frontEnds) throws InterruptedException {
    NodeClient client = nodes(config);
    for (int i = 0; i < frontEnds.size() && frontEnds.size() > 1; i++) {
      if (client.probe(frontEnds.get(i), PROBE_TIMEOUT) instanceof ProbeResult.Answered) {
        return i;
      }
    }
    return 0;
  }

  /** The front ends, sorted from the lowest id to the highest. */
  private static List<Node> frontEnds(StoreConfig config) {
    return config.nodes(Role.FRONTEND).reversed();
  }

  /** The addresses of the front ends, sorted from the lowest id to the highest. */
  public static List<String> frontEndUrls(StoreConfig config) {
    return frontEnds(config).stream().map(config::url).toList();
  }

  /** Whether at least one front end has a live process, and can therefore still become ready. */
  public boolean isFrontEndRunning(StoreConfig config) {
    RunFiles runs = new RunFiles(options.data);
    return frontEnds(config).stream().anyMatch(node -> runs.process(node.name()).isPresent());
  }

  /**
   * Asks the running store for its time zone. The local settings are not used, because this host
   * may have different settings, or none.
   */
  public ZoneId zone() {
    return ZoneId.of(requireNonNullElse(seller("time zone").zone(), HostZone.UTC));
  }

  /**
   * Returns the currency of the running store. The store is queried lazily, only when the validity
   * of an amount depends on the currency.
   */
  public StoreCurrency currency() {
    return new StoreCurrency(() -> requireNonNullElse(seller("currency").currency(), ""));
  }

  private Seller seller(String what) {
    try {
      if (seller == null) {
        StoreCalls store = lastStore == null ? store() : lastStore;
        seller = store.sales(what, null, options.timeout, Sales::seller);
      }
      return seller;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ToyctlException(ExitCode.FAILED, what, "interrupted", null, e);
    }
  }

  /**
   * Returns the zone in which to interpret a time that the user has typed without an offset. For a
   * store without a zone, see {@link HostZone#forTypedTime}. An import asks for each time in its
   * file, so this method reads the settings only once.
   */
  public ZoneId typedZone() {
    if (typedZone == null) {
      // The store reports UTC both if its zone is UTC and if it has no zone. Only the settings
      // distinguish the two cases.
      boolean lacksZone =
          zone().getId().equals(HostZone.UTC) && !settings.load().zone().equals(HostZone.UTC);
      typedZone = lacksZone ? HostZone.forTypedTime("") : zone();
    }
    return typedZone;
  }

  /**
   * Returns the zone in which to display times: the store's {@link #zone}, or UTC if the store does
   * not answer. Use it only for times that are printed with their offset.
   */
  public ZoneId shownZone() {
    try {
      return zone();
    } catch (ToyctlException _) {
      return ZoneOffset.UTC;
    }
  }

  /** The names of all products that the running store sells. */
  public List<String> productNames(StoreConfig config) throws InterruptedException {
    return store(config).read(Topic.PRODUCT, "products", options.timeout, Lookups::listedNames);
  }

  /**
   * Runs requests of the client's {@code Sales} API, with the time limit of {@code --timeout}.
   * {@link StoreCalls#sales} describes the parameters.
   */
  public <T> T sales(String what, @Nullable String howToRepeat, StoreCalls.SalesCall<T> call)
      throws InterruptedException {
    return call(what, howToRepeat, store -> call.on(store.sales()));
  }

  /**
   * Runs requests of the Java client, with the time limit of {@code --timeout}. {@link
   * StoreCalls#call} describes the parameters.
   */
  public <T> T call(String what, @Nullable String howToRepeat, StoreCalls.StoreCall<T> call)
      throws InterruptedException {
    if (howToRepeat != null) {
      invocation.interruption().interruptThisThread();
    }
    return store().call(what, howToRepeat, options.timeout, call);
  }
}
