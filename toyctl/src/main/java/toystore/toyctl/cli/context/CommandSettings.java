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

/** Reads and checks the settings of the store that the global options select. */
public final class CommandSettings {
  /** The first encrypted connection of a process takes long on a busy machine. */
  private static final Duration OWNER_TIMEOUT = Duration.ofSeconds(3);

  private final GlobalOptions options;
  private final CommandOutput output;

  CommandSettings(GlobalOptions options, CommandOutput output) {
    this.options = options;
    this.output = output;
  }

  /**
   * The settings of the store in the data directory. If the directory already contains a store, the
   * settings that cannot change after its first start come from there.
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
            ? withRemembered(recorded, needsFile)
            : adopted(recorded, RememberedSettings.load(file, recorded));
    if (starts) {
      new StartObstacles(options.data).checkNewStore(config, running.nodes(), output::warnOnce);
    }
    return recorded == null && config.zone().isEmpty() ? withHostZone(config, starts) : config;
  }

  /**
   * Gives a new store the zone of its host. A store on several hosts gets none, because an empty
   * data directory there may belong to an old store, and the hosts may be in different zones.
   */
  private StoreConfig withHostZone(StoreConfig config, boolean starts) {
    Optional<String> zone = HostZone.name();
    if (zone.isEmpty()
        || !config.topology().isOnOneHost()
        || new StartObstacles(options.data).hasMembers()) {
      return config;
    }
    // A program would take this message for a warning. It can ask for the zone with GET /seller.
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

  /**
   * Returns the file of {@code --config} for a throwaway store, and prints the warnings about its
   * settings.
   */
  public @Nullable Path checkedFile() {
    var _ = warnAbout(StoreConfig.load(options.config));
    return options.config;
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
    config.warnings().forEach(output::warnOnce);
    return config;
  }

  /** All settings of {@link #load}, and where each value comes from. */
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
