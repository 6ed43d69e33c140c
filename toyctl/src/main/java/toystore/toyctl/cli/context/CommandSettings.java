package toystore.toyctl.cli.context;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.ProcessCertificate;
import toystore.runtime.call.OwnCertificate;
import toystore.runtime.notes.Rescues;
import toystore.settings.ConfigException;
import toystore.settings.RecordedSettings;
import toystore.settings.RecordedZone;
import toystore.settings.RecoveryFiles;
import toystore.settings.RememberedSettings;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.datadir.RestoreDirectory;
import toystore.toyctl.cluster.datadir.StartObstacles;
import toystore.toyctl.cluster.datadir.StartedProcesses;
import toystore.toyctl.cluster.process.ForeignNodes;

/**
 * Reads and checks the settings of the store that the global options select.
 *
 * <p>The settings come from the file given with {@code --config}, and from the data directory. The
 * <em>recorded</em> settings are those in the directory's file {@code cluster.json}. The
 * <em>remembered</em> file is the settings file with which the directory's nodes were last started.
 */
public final class CommandSettings {
  /**
   * The time limit for finding out whether the store's ports are used by nodes of another data
   * directory. It is generous, because the first encrypted connection of a process is slow on a
   * busy machine.
   */
  private static final Duration PORT_CHECK_TIMEOUT = Duration.ofSeconds(3);

  private final GlobalOptions options;
  private final CommandOutput output;

  CommandSettings(GlobalOptions options, CommandOutput output) {
    this.options = options;
    this.output = output;
  }

  /**
   * Returns the settings of the store in the data directory, after running the given checks. If the
   * directory already contains a store, the settings that cannot change after the first start are
   * read from the directory.
   */
  public StoreConfig load(SettingsCheck... needed) {
    List<SettingsCheck> checks = List.of(needed);
    boolean starts = checks.contains(SettingsCheck.STARTABLE);
    boolean ownDirectory = starts || checks.contains(SettingsCheck.OWN_DIRECTORY);
    boolean ownPorts = starts || checks.contains(SettingsCheck.OWN_PORTS);
    boolean recordedReplicas = checks.contains(SettingsCheck.RECORDED_REPLICAS);
    RecordedSettings recorded = ClusterFile.read(options.data);
    boolean needsFile = starts || checks.contains(SettingsCheck.USABLE_FILE);
    StoreConfig config =
        recorded == null
            ? loadWithoutStore(starts, needsFile)
            : withRemembered(recorded, needsFile);
    if (starts && !recordedReplicas) {
      warnAboutOverriddenFile(recorded, config);
      if (config.zone().isEmpty() && !HostZone.isUtc()) {
        output.warnOnce("the store has no time zone, so it uses UTC; " + HostZone.ADVICE);
      }
    }
    if (ownDirectory || ownPorts || checks.contains(SettingsCheck.CERTIFICATE)) {
      useCertificate(config);
    }
    if (ownDirectory) {
      ClusterFile.check(options.data, config);
    }
    if (ownPorts) {
      Optional<ToyctlException> other =
          new ForeignNodes(config, options.data).find(PORT_CHECK_TIMEOUT);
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

  /**
   * Loads the settings for a data directory that has no {@code cluster.json}. If the directory was
   * deleted or moved, its nodes may still be running. The settings are then taken from the
   * environment variables of their processes.
   */
  private StoreConfig loadWithoutStore(boolean starts, boolean needsFile) {
    StartedProcesses running = StartedProcesses.of(options.data);
    RecordedSettings recorded = running.recorded();
    Path file = options.config == null ? running.settingsFile() : null;
    StoreConfig config =
        file == null
            ? withRemembered(recorded, needsFile)
            : adopted(recorded, RememberedSettings.load(file, recorded));
    if (starts) {
      new StartObstacles(options.data).checkNewStore(config, running.nodes(), output::warnOnce);
    }
    return recorded == null && config.zone().isEmpty() ? withHostZone(config, starts) : config;
  }

  /**
   * Returns the settings of a new store, with their time zone set to the zone of this host. The
   * zone is left unset if the store runs on several hosts. In that case, the store may already
   * exist on the other hosts although this data directory is empty, and the hosts may be in
   * different zones.
   */
  private StoreConfig withHostZone(StoreConfig config, boolean starts) {
    Optional<String> zone = HostZone.name();
    if (zone.isEmpty()
        || !config.topology().isOnOneHost()
        || new StartObstacles(options.data).hasMembers()) {
      return config;
    }
    // Print this notice only for people, because a program would mistake it for a warning. A
    // program can get the zone from GET /seller.
    if (starts && !output.isQuiet() && options.output.isForPeople()) {
      output.warnOnce("the new store takes the time zone of this host, " + zone.get());
    }
    return config.withZone(zone.get());
  }

  private StoreConfig withRemembered(@Nullable RecordedSettings recorded, boolean needsFile) {
    try {
      return adopted(
          recorded, warnAbout(RememberedSettings.load(options.data, options.config, recorded)));
    } catch (ConfigException e) {
      if (needsFile) {
        throw e;
      }
      StoreConfig without = adopted(recorded, StoreConfig.load(options.config, recorded));
      output.warnOnce(ErrorText.reason(e));
      return without;
    }
  }

  /**
   * Fails if the store has run with certificates before, and they are missing from the configured
   * directory. The method does not create new certificates, because that would lock out every
   * client that trusts the old ones. Besides, missing certificates have usually been moved rather
   * than lost.
   */
  public void requireCertificatesPresent(StoreConfig config) {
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
    requireCertificatesPresent(config);
    ProcessCertificate certificate = OwnCertificate.use(config, CertificateFiles.OPERATOR);
    if (certificate != null && certificate.expiry().isBefore(Instant.now())) {
      output.warn(
          "the certificate of toyctl expired at "
              + certificate.expiry()
              + ", so no node answers; renew it with 'toyctl certs renew'");
    }
  }

  /**
   * Returns the file given with {@code --config}, or null, after checking its settings and printing
   * their warnings. Commands that start a temporary store of their own use this method.
   */
  public @Nullable Path checkedFile() {
    var _ = warnAbout(StoreConfig.load(options.config));
    return options.config;
  }

  /**
   * Returns the settings that a new store would get from this settings file. The option {@code
   * --port-base} overrides the file.
   */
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

  /**
   * Prints the warnings about the settings, and returns the settings. Each warning is printed only
   * once, even if a command reads the settings several times.
   */
  public StoreConfig warnAbout(StoreConfig config) {
    config.warnings().forEach(output::warnOnce);
    return config;
  }

  /** Lists all settings that {@link #load} returns, each with the source of its value. */
  public List<StoreConfig.Setting> explain() {
    StoreConfig config = load();
    String portBase = Integer.toString(config.portBase());
    return StoreConfig.explain(options.data, options.config, ClusterFile.read(options.data))
        .stream()
        .map(setting ->
            setting.key().equals("port-base") && !portBase.equals(setting.value())
                ? new StoreConfig.Setting(
                    setting.key(),
                    portBase,
                    options.portBase == null ? "data directory" : "--port-base")
                : setting)
        .map(setting ->
            setting.key().equals("zone") && !config.zone().equals(setting.value())
                ? new StoreConfig.Setting(
                    setting.key(),
                    config.zone(),
                    Files.exists(RecordedZone.file(options.data)) ? "data directory" : "this host")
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
      output.warnOnce(
          file
              + " names other nodes, certificates or another engine than the store has;"
              + " these settings are read only with --config");
    }
  }

  private void requireStartable(StoreConfig config) {
    new StartObstacles(options.data).requireOneHistory(config);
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
}
