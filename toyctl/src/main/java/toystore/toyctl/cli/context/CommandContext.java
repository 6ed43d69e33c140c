package toystore.toyctl.cli.context;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import toystore.client.ApiHttpClient;
import toystore.client.StoreClient;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.ProcessCertificate;
import toystore.protocol.api.Product;
import toystore.protocol.api.Spelling;
import toystore.runtime.call.OwnCertificate;
import toystore.runtime.cluster.ProbeResult;
import toystore.runtime.notes.Rescues;
import toystore.settings.ConfigException;
import toystore.settings.RecordedSettings;
import toystore.settings.RecoveryFiles;
import toystore.settings.RememberedSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ThrowingStoreClient;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.RestoreDirectory;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.datadir.StartObstacles;
import toystore.toyctl.cluster.datadir.StartedProcesses;
import toystore.toyctl.cluster.doctor.CertificateChecks;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.process.ForeignNodes;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodePorts;

/** Gives a command access to the global options, the settings, the store and the output. */
public final class CommandContext {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /** The first encrypted connection of a process takes long on a busy machine. */
  private static final Duration OWNER_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration VERDICT_TIMEOUT = Duration.ofSeconds(2);

  private final GlobalOptions options;
  private final CommandOutput output;
  private final Invocation invocation;
  private final Set<String> printedWarnings = ConcurrentHashMap.newKeySet();
  private @Nullable ApiHttpClient http;

  public CommandContext(GlobalOptions options, Invocation invocation) {
    this.options = options;
    this.output = new CommandOutput(options, invocation.out(), invocation.err());
    this.invocation = invocation;
  }

  public CommandOutput output() {
    return output;
  }

  public Path dataDirectory() {
    return options.data;
  }

  public Duration timeout() {
    return options.timeout;
  }

  /** The settings file that the user gave with {@code --config}, or null if the user gave none. */
  public @Nullable Path configFile() {
    return options.config;
  }

  /**
   * Returns {@link #configFile} for a throwaway store, and prints the warnings about its settings.
   */
  public @Nullable Path checkedConfigFile() {
    var _ = warnAbout(StoreConfig.load(options.config));
    return options.config;
  }

  public Distribution distribution() {
    return invocation.distribution().get();
  }

  /** Ends the command early if the user presses Ctrl-C. */
  public Interruption interruption() {
    return invocation.interruption();
  }

  /** The command of the user with one word replaced by the word that the user probably meant. */
  public String corrected(String wrong, String right) {
    return Hints.corrected(invocation.arguments(), wrong, right);
  }

  /** The command of the user with one more option. */
  public String withOption(String option) {
    List<String> words = new ArrayList<>(invocation.arguments());
    // After --, every word is an operand.
    words.add(words.contains("--") ? words.indexOf("--") : words.size(), option);
    return Hints.line(words);
  }

  /**
   * Selects JSON for error messages if the arguments request JSON. If Picocli cannot parse the
   * arguments, the option {@code --output} has no effect yet, so this method searches the arguments
   * for it.
   */
  public void requestJsonAsIn(List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i);
      String next = i + 1 < arguments.size() ? arguments.get(i + 1) : "";
      String format =
          word.equals("-o") || word.equals("--output")
              ? next
              : word.startsWith("--output=")
                  ? word.substring("--output=".length())
                  : word.startsWith("-o") ? word.substring(2).replaceFirst("^=", "") : "";
      if (format.equalsIgnoreCase(OutputFormat.JSON.name())) {
        options.output = OutputFormat.JSON;
      }
    }
  }

  /**
   * The settings of the store in the data directory. If the directory already contains a store, the
   * settings that cannot change after its first start come from there.
   */
  public StoreConfig settings(SettingsCheck... needed) {
    List<SettingsCheck> checks = List.of(needed);
    boolean starts = checks.contains(SettingsCheck.STARTABLE);
    boolean ownDirectory = starts || checks.contains(SettingsCheck.OWN_DIRECTORY);
    boolean ownPorts = starts || checks.contains(SettingsCheck.OWN_PORTS);
    boolean recordedReplicas = checks.contains(SettingsCheck.RECORDED_REPLICAS);
    RecordedSettings recorded = ClusterFile.read(options.data);
    boolean needsFile = starts || checks.contains(SettingsCheck.USABLE_FILE);
    StoreConfig config =
        recorded == null ? loadWithoutStore(starts, needsFile) : load(recorded, needsFile);
    if (starts && !recordedReplicas) {
      warnAboutOverriddenFile(recorded, config);
    }
    if (ownDirectory || ownPorts || checks.contains(SettingsCheck.CERTIFICATE)) {
      useCertificate(config);
    }
    if (ownDirectory) {
      ClusterFile.check(options.data, config);
    }
    if (ownPorts) {
      Optional<ToyctlException> other = new ForeignNodes(config, options.data).find(OWNER_TIMEOUT);
      if (other.isPresent()) {
        throw other.get();
      }
    }
    if (recordedReplicas && recorded != null) {
      config = recorded.withRecordedReplicas(config);
    }
    if (starts) {
      requireStartable(config);
    }
    return config;
  }

  /** The nodes of a directory that was deleted or moved may still run, and know its settings. */
  private StoreConfig loadWithoutStore(boolean starts, boolean needsFile) {
    StartedProcesses running = StartedProcesses.of(options.data);
    RecordedSettings recorded = running.recorded();
    Path file = options.config == null ? running.settingsFile() : null;
    StoreConfig config =
        file == null
            ? load(recorded, needsFile)
            : adopted(recorded, RememberedSettings.load(file, recorded));
    if (starts) {
      new StartObstacles(options.data).checkNewStore(config, running.nodes(), this::warnOnce);
    }
    return config;
  }

  private StoreConfig load(@Nullable RecordedSettings recorded, boolean needsFile) {
    try {
      return adopted(
          recorded, warnAbout(RememberedSettings.load(options.data, options.config, recorded)));
    } catch (ConfigException e) {
      if (needsFile) {
        throw e;
      }
      StoreConfig without = adopted(recorded, StoreConfig.load(options.config, recorded));
      warnOnce(ErrorText.reason(e));
      return without;
    }
  }

  /**
   * Fails if a store that has run with certificates does not find them. They are more often moved
   * than lost, and new ones would lock out each client that trusts the old ones.
   */
  public void requireCertificatesInPlace(StoreConfig config) {
    Path directory = config.security().certificateDirectory();
    if (!config.security().encrypted()
        || !Files.notExists(new CertificateFiles(directory).authority())) {
      return;
    }
    RecordedSettings recorded = ClusterFile.read(options.data);
    if (recorded == null || recorded.certificates().isEmpty()) {
      return;
    }
    Path beside =
        options
            .data
            .toAbsolutePath()
            .normalize()
            .resolveSibling(String.valueOf(directory.getFileName()));
    boolean found = Files.exists(new CertificateFiles(beside).authority());
    throw new ToyctlException(
        ExitCode.USAGE,
        "the certificates of the store",
        "they are not in "
            + directory
            + ". If you have moved or renamed a directory, undo that, or set security.certificates to "
            + (found ? beside : "their new path")
            + " in the settings file, and start once with --config"
            + (found
                ? ""
                : ". Only if they are lost, 'toyctl certs init' creates new ones, and each client then needs the new ca.pem"),
        "toyctl --config FILE up");
  }

  private void useCertificate(StoreConfig config) {
    requireCertificatesInPlace(config);
    ProcessCertificate certificate = OwnCertificate.use(config, CertificateFiles.OPERATOR);
    if (certificate != null && certificate.expiry().isBefore(Instant.now())) {
      output.warn(
          "the certificate of toyctl expired at "
              + certificate.expiry()
              + ", so no node answers; renew it with 'toyctl certs renew'");
    }
  }

  /** The settings of a new store with this file, which the global options override. */
  public StoreConfig newStore(@Nullable Path file) {
    return adopted(null, warnAbout(StoreConfig.load(file)));
  }

  private StoreConfig adopted(@Nullable RecordedSettings recorded, StoreConfig given) {
    StoreConfig adopted =
        recorded == null || !recorded.cluster().equals(given.cluster())
            ? given
            : ClusterFile.adopt(recorded, given);
    return options.portBase == null ? adopted : adopted.withPortBase(options.portBase);
  }

  /** Prints each warning about the settings once, however often a command reads them. */
  public StoreConfig warnAbout(StoreConfig config) {
    config.warnings().forEach(this::warnOnce);
    return config;
  }

  /** Prints a warning unless this command has printed it. */
  public void warnOnce(String warning) {
    if (printedWarnings.add(warning)) {
      output.warn(warning);
    }
  }

  /** All settings of {@link #settings}, and where each value comes from. */
  public List<StoreConfig.Setting> explainSettings() {
    String portBase = Integer.toString(settings().portBase());
    return StoreConfig.explain(options.data, options.config, ClusterFile.read(options.data))
        .stream()
        .map(
            setting ->
                setting.key().equals("port-base") && !portBase.equals(setting.value())
                    ? new StoreConfig.Setting(
                        setting.key(),
                        portBase,
                        options.portBase == null ? "data directory" : "--port-base")
                    : setting)
        .toList();
  }

  private void warnAboutOverriddenFile(@Nullable RecordedSettings recorded, StoreConfig used) {
    Path file = options.config == null ? RememberedSettings.file(options.data) : null;
    if (file == null) {
      return;
    }
    StoreConfig listed = adopted(recorded, StoreConfig.load(file, recorded));
    if (!used.nodes().containsAll(listed.nodes())
        || used.replication().engine() != listed.replication().engine()
        || !used.security().certificates().equals(listed.security().certificates())) {
      warnOnce(
          file
              + " names other nodes, certificates or another engine than the store has;"
              + " these settings are read only with --config");
    }
  }

  private void requireStartable(StoreConfig config) {
    RecoveryFiles recovery = new RecoveryFiles(options.data);
    if (recovery.hasPlan()) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "data directory " + options.data,
          recovery.unfinished(),
          new Rescues(config, options.data).resume());
    }
    ClusterFile.requireNoEngineChange(options.data);
    RestoreDirectory.requireNone(options.data);
    ClusterFile.checkReplicas(options.data, config, options.config != null);
  }

  /** The one HTTP client of this command. */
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
    }
  }

  public NodeClient nodeClient(StoreConfig config) {
    return new NodeClient(http(), config);
  }

  public Cluster cluster(StoreConfig config) {
    return new Cluster(
        config,
        options.data,
        () -> new NodeLauncher(distribution(), config, options.config, options.data),
        nodeClient(config),
        notice -> {
          if (!output.isQuiet()) {
            output.warn(notice);
          }
        });
  }

  /** A client of the store in the data directory. */
  public ThrowingStoreClient store() throws InterruptedException {
    return store(settings(SettingsCheck.OWN_PORTS));
  }

  /**
   * Creates a client that prefers the first front end that answers, and uses the other front ends
   * if the preferred one fails.
   */
  public ThrowingStoreClient store(StoreConfig config) throws InterruptedException {
    Optional<String> problem = CertificateChecks.ownProblem(config);
    if (problem.isPresent()) {
      throw new ToyctlException(
          ExitCode.FAILED, "nothing was sent", problem.get(), "toyctl certs renew");
    }
    List<Node> all = frontEnds(config);
    return new ThrowingStoreClient(
        new StoreClient(http(), frontEndUrls(config), firstToAnswer(config, all)),
        () -> nodeClient(config).whyNobodyCanBuy(VERDICT_TIMEOUT));
  }

  private int firstToAnswer(StoreConfig config, List<Node> frontEnds) throws InterruptedException {
    NodeClient client = nodeClient(config);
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

  /** The names of all products that the running store sells. */
  public List<String> productNames(StoreConfig config) throws InterruptedException {
    return store(config).products(options.timeout).stream().map(Product::name).toList();
  }

  /**
   * Describes which nodes continue to run and which are stopped, after the user has interrupted a
   * command that starts nodes.
   */
  public ToyctlException interrupted(
      Cluster cluster, List<Node> nodes, InterruptedException cause) {
    List<String> running = nodes.stream().filter(cluster::continuesToRun).map(Node::name).toList();
    List<String> others =
        nodes.stream().map(Node::name).filter(name -> !running.contains(name)).toList();
    List<String> states = new ArrayList<>();
    if (!running.isEmpty()) {
      states.add("these nodes continue to run: " + String.join(", ", running));
    }
    if (!others.isEmpty()) {
      states.add("these nodes are stopped: " + String.join(", ", others));
    }
    return new ToyctlException(
        ExitCode.FAILED,
        "interrupted",
        String.join("; ", states),
        others.isEmpty()
            ? "toyctl stop " + String.join(" ", running)
            : "toyctl start " + String.join(" ", others),
        cause);
  }

  /**
   * The nodes with these names, without duplicates. Fails if any of the nodes belongs to another
   * host.
   */
  public List<Node> localNodes(StoreConfig config, List<String> names) {
    List<Node> nodes = new ArrayList<>();
    for (String name : new LinkedHashSet<>(names)) {
      Node node = node(config, name);
      if (!NodePorts.isLocal(node)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            node.name(),
            "the node belongs to the host " + node.host(),
            corrected(name, node.name()) + "   # on that host");
      }
      nodes.add(node);
    }
    return nodes;
  }

  /** The node with this name. If there is none, the error names a similar one. */
  public Node node(StoreConfig config, String name) {
    try {
      return config.node(name);
    } catch (ConfigException e) {
      String similar = Spelling.nearest(name, config.nodes().stream().map(Node::name).toList());
      throw new ToyctlException(
          ExitCode.USAGE,
          "node",
          ErrorText.reason(e) + (similar == null ? "" : "; did you mean " + similar + "?"),
          similar == null ? "toyctl status" : corrected(name, similar),
          e);
    }
  }

  /** See {@link ThrowingStoreClient#sales}. */
  public <T> T sales(
      String what, @Nullable String howToRepeat, ThrowingStoreClient.SalesCall<T> call)
      throws InterruptedException {
    if (howToRepeat != null) {
      interruption().interruptThisThread();
    }
    return store().sales(what, howToRepeat, timeout(), call);
  }
}
