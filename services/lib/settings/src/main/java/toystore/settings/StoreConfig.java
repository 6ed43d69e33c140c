package toystore.settings;

import static toystore.settings.ConfigException.require;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the store. {@code config/toystore.yaml} explains each setting.
 *
 * <p>The values come from five sources: the shipped file of defaults, the {@link RecordedSettings}
 * of a store that was started before, the file given with {@code --config}, environment variables
 * such as {@code TOYSTORE_CACHE_SIZE}, and system properties such as {@code toystore.cache.size}. A
 * value from a later source overrides the value from an earlier source.
 *
 * @param frontends the requested number of front ends; if the settings list more front ends, {@code
 *     topology} contains all of them
 * @param currency the ISO 4217 code of the currency of all amounts, or an empty string
 * @param zone the name of the seller's IANA time zone, or an empty string
 * @param warnings one warning for each obsolete setting that the user has set
 */
public record StoreConfig(
    String cluster,
    Topology topology,
    int frontends,
    String currency,
    String zone,
    SecuritySettings security,
    HttpSettings http,
    BatchSettings batch,
    CacheSettings cache,
    CatalogSettings catalog,
    StorageSettings storage,
    ReplicationSettings replication,
    RaftSettings raft,
    LogFileSettings logs,
    TracingSettings tracing,
    JvmSettings jvm,
    List<String> warnings) {

  /** The prefix of the names of system properties that override settings. */
  public static final String PROPERTY_PREFIX = "toystore.";

  /** The prefix of the names of environment variables that override settings. */
  public static final String ENVIRONMENT_PREFIX = "TOYSTORE_";

  public StoreConfig {
    warnings = List.copyOf(warnings);
    require(
        cluster.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}"),
        "cluster: '" + cluster + "' is not a valid name");
    require(
        logs.maxBytes() >= LogFileSettings.SMALLEST,
        "logs.max-bytes must be at least " + LogFileSettings.SMALLEST);
    require(
        currency.isEmpty() || isCurrency(currency),
        "currency: '"
            + currency
            + "' is not a currency; give its three capital letters of ISO 4217, such as EUR or USD, or '' for none");
    require(
        zone.isEmpty() || isZone(zone),
        "zone: '"
            + zone
            + "' is not the name of an IANA time zone; give one such as Europe/Berlin or UTC");
    if (security.hasProxySockets()) {
      topology.nodes(Role.FRONTEND).forEach(frontEnd -> security.proxySocket(frontEnd.name()));
    }
  }

  /** Returns the time zone of the store, or UTC if no zone is set. */
  public ZoneId zoneId() {
    return ZoneId.of(zone.isEmpty() ? "UTC" : zone);
  }

  /** Returns whether the name is a valid value of the setting {@code zone}. */
  public static boolean isZone(String name) {
    return ZoneId.getAvailableZoneIds().contains(name) && !name.startsWith("SystemV/");
  }

  /**
   * Returns the smallest amount that can be paid in a currency, in cents. The store counts all
   * money in cents, which are hundredths of the currency's main unit. So the result is 100 for a
   * currency without fractions, such as the yen, and 1 for any other currency, such as the euro.
   *
   * @param currency a value of the setting {@code currency}
   */
  public static int unitCents(String currency) {
    return !currency.isEmpty() && Currency.getInstance(currency).getDefaultFractionDigits() == 0
        ? 100
        : 1;
  }

  private static boolean isCurrency(String code) {
    return Currency.getAvailableCurrencies().stream()
        .map(Currency::getCurrencyCode)
        .anyMatch(code::equals);
  }

  public int portBase() {
    return topology.portBase();
  }

  public List<Topology.Node> nodes() {
    return topology.nodes();
  }

  /** Returns the nodes with the given role, sorted from the highest id to the lowest. */
  public List<Topology.Node> nodes(Role role) {
    return topology.nodes(role);
  }

  /** Returns the nodes that have a Raft log, which are all nodes except the front ends. */
  public List<Topology.Node> replicas() {
    return nodes().stream().filter(node -> node.role() != Role.FRONTEND).toList();
  }

  /**
   * Finds a node by name.
   *
   * @throws ConfigException if there is no node with this name
   */
  public Topology.Node node(String name) {
    return topology.node(name);
  }

  public int httpPort(Topology.Node node) {
    return topology.httpPort(node);
  }

  public int raftPort(Topology.Node node) {
    return topology.raftPort(node);
  }

  public int observePort(Topology.Node node) {
    return topology.observePort(node);
  }

  public String url(Topology.Node node) {
    return scheme() + node.address(httpPort(node));
  }

  private String scheme() {
    return security.encrypted() ? "https://" : "http://";
  }

  /** Returns the URLs of all nodes with this role. */
  public List<String> urls(Role role) {
    return nodes(role).stream().map(this::url).toList();
  }

  public String observeUrl(Topology.Node node) {
    return scheme() + node.address(observePort(node));
  }

  /**
   * Returns the same settings with another port base, which is the number from which the ports of
   * all nodes are derived.
   */
  public StoreConfig withPortBase(int portBase) {
    return with(new Topology(portBase, nodes(), topology.changes()), frontends, catalog);
  }

  /** Returns the same settings with other nodes. */
  public StoreConfig withNodes(List<Topology.Node> nodes) {
    return with(new Topology(portBase(), nodes, topology.changes()), frontends, catalog);
  }

  /**
   * Returns the same settings with the given additions and removals of nodes applied.
   *
   * @throws ConfigException if the resulting nodes are invalid, for example if two have the same
   *     name
   */
  public StoreConfig withChanges(NodeChanges further) {
    NodeChanges all = topology.changes().and(further);
    for (Topology.Node added : further.added()) {
      require(
          all.removes(added.name())
              || nodes().stream().noneMatch(n -> n.name().equals(added.name()) && !n.equals(added)),
          "nodes: the store already has another node " + added.name());
    }
    return with(new Topology(portBase(), all.applyTo(nodes()), all), frontends, catalog);
  }

  /** Returns the same settings with at least this number of front ends. */
  public StoreConfig withFrontends(int count) {
    return with(completed(catalog, count), count, catalog);
  }

  /** Returns the same settings with at least this number of catalog replicas. */
  public StoreConfig withCatalogReplicas(int count) {
    CatalogSettings changed = catalog.withReplicas(count);
    return with(completed(changed, frontends), frontends, changed);
  }

  /** Returns the same settings with another Raft engine. */
  public StoreConfig withEngine(ReplicationSettings.Engine engine) {
    return with(topology, frontends, zone, security, catalog, new ReplicationSettings(engine));
  }

  /** Returns the same settings with another time zone. */
  public StoreConfig withZone(String name) {
    return with(topology, frontends, name, security, catalog, replication);
  }

  /** Returns the same settings for a store that does not encrypt its connections. */
  public StoreConfig withoutCertificates() {
    return withCertificates("");
  }

  /**
   * Returns the same settings with this directory of certificates, and without Unix sockets for a
   * reverse proxy.
   */
  public StoreConfig withCertificates(String directory) {
    return with(
        topology, frontends, zone, security.withCertificates(directory), catalog, replication);
  }

  /**
   * Returns the settings of the throwaway store for a rehearsal, which warms up the JVMs with
   * simulated purchases before a sale opens. That store consists of the given front end and the
   * replicas on the same host. It exports no traces. It always uses the built-in Raft engine, so it
   * needs no libraries of Apache Ratis.
   *
   * @throws ConfigException if the front end's host lacks a catalog replica or an order replica
   */
  public StoreConfig forRehearsal(String frontEnd, int portBase) {
    Topology.Node frontEndNode = node(frontEnd);
    List<Topology.Node> rehearsalNodes =
        nodes().stream()
            .filter(node ->
                node.role() == Role.FRONTEND
                    ? node.equals(frontEndNode)
                    : node.host().equals(frontEndNode.host()))
            .toList();
    return new StoreConfig(
        cluster,
        new Topology(portBase, rehearsalNodes, NodeChanges.NONE),
        1,
        currency,
        zone,
        new SecuritySettings(
            security.certificates(), SecuritySettings.Anonymous.NONE, 0, 0, "", ""),
        http,
        batch,
        cache,
        catalog,
        storage,
        new ReplicationSettings(ReplicationSettings.Engine.BUILTIN),
        raft,
        logs,
        new TracingSettings("", 0),
        jvm,
        List.of());
  }

  private Topology completed(CatalogSettings catalog, int frontends) {
    NodeChanges changes = topology.changes();
    return new Topology(
        portBase(), Topology.complete(nodes(), catalog.replicas(), frontends, changes), changes);
  }

  private StoreConfig with(Topology topology, int frontends, CatalogSettings catalog) {
    return with(topology, frontends, zone, security, catalog, replication);
  }

  private StoreConfig with(
      Topology topology,
      int frontends,
      String zone,
      SecuritySettings security,
      CatalogSettings catalog,
      ReplicationSettings replication) {
    return new StoreConfig(
        cluster,
        topology,
        frontends,
        currency,
        zone,
        security,
        http,
        batch,
        cache,
        catalog,
        storage,
        replication,
        raft,
        logs,
        tracing,
        jvm,
        warnings);
  }

  /**
   * Reads the settings of this process.
   *
   * @param file the user's settings file, or null if there is none
   * @throws ConfigException if a setting is invalid; the message names the setting
   */
  public static StoreConfig load(@Nullable Path file) {
    return load(file, System.getProperties(), System.getenv());
  }

  /**
   * Reads the shipped settings and a settings file, but no environment variables or system
   * properties.
   *
   * @throws ConfigException if a setting is invalid; the message names the setting
   */
  public static StoreConfig loadOnly(Path file) {
    return load(file, new Properties(), Map.of());
  }

  /**
   * Reads the settings of this process for a store that was started before. The cluster name, the
   * nodes, {@code catalog.replicas}, {@code replication.engine} and {@code security.certificates}
   * come from the recorded settings, unless the user sets them.
   *
   * @param file the user's settings file, or null if there is none
   * @param recorded the settings recorded in the data directory of the store, or null if there are
   *     none
   * @throws ConfigException if a setting is invalid; the message names the setting
   */
  public static StoreConfig load(@Nullable Path file, @Nullable RecordedSettings recorded) {
    return load(file, recorded, System.getProperties(), System.getenv());
  }

  /**
   * One setting with its value and the source of that value.
   *
   * @param key the name of the setting, such as "cache.size"
   * @param value a string, or a list for a setting such as "nodes"
   * @param source where the value comes from, such as "default" or the name of a file
   */
  public record Setting(String key, @Nullable Object value, String source) {}

  /**
   * Lists all settings of this process with their values and sources. The parameters are the same
   * as for {@link RememberedSettings#load}. The values are not validated, so this also works for
   * invalid settings.
   */
  public static List<Setting> explain(
      Path data, @Nullable Path file, @Nullable RecordedSettings recorded) {
    Path remembered = file == null ? RememberedSettings.file(data) : null;
    return SettingsReader.explain(
        remembered, file, recorded, System.getProperties(), System.getenv());
  }

  /**
   * Returns the settings that should be equal on all nodes, by the name of the setting. Values are
   * normalized, so that equal values have the same text. The result leaves out the list of nodes,
   * which can change while nodes run, and the settings that may differ between hosts.
   */
  public Map<String, String> sharedValues() {
    Map<String, String> values = RecordBinder.values(this);
    values
        .keySet()
        .removeIf(key ->
            key.matches(
                "(topology|jvm)[.].*|frontends|warnings|catalog.replicas|security.(certificates|proxy-.*)"));
    return values;
  }

  static StoreConfig load(
      @Nullable Path file,
      @Nullable RecordedSettings recorded,
      Properties properties,
      Map<String, String> environment) {
    if (recorded != null) {
      StoreConfig config =
          load(SettingsReader.shipped().overriddenBy(recorded), file, properties, environment);
      if (config.cluster().equals(recorded.cluster())) {
        return config;
      }
      // The user has given the settings of another store, so the recorded settings do not apply.
    }
    return load(file, properties, environment);
  }

  static StoreConfig load(
      @Nullable Path file, Properties properties, Map<String, String> environment) {
    return load(SettingsReader.shipped(), file, properties, environment);
  }

  private static StoreConfig load(
      SettingsReader shipped,
      @Nullable Path file,
      Properties properties,
      Map<String, String> environment) {
    return (file == null ? shipped : shipped.overriddenBy(file))
        .overriddenBy(environment)
        .overriddenBy(properties)
        .config();
  }
}
