package toystore.deploy.cli.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupNotes;
import toystore.backup.targets.BackupTarget;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.tls.CertificateFiles;
import toystore.settings.RememberedSettings;
import toystore.settings.SecuritySettings;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.LocalPath;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.StartObstacles;
import toystore.toyctl.cluster.doctor.InaccessiblePaths;
import toystore.toyctl.cluster.doctor.ProxyChecks;

/** {@code toyctl service …} */
@Command(
    name = "service",
    description = "Lets systemd run the nodes of this host.",
    synopsisSubcommandLabel = "(install | uninstall)",
    subcommands = {ServiceCommand.InstallCommand.class, ServiceCommand.UninstallCommand.class})
public final class ServiceCommand {
  /**
   * The option {@code --directory}, with methods that read and write the systemd unit files in that
   * directory.
   */
  static final class UnitDirectory {
    @Option(
        names = "--directory",
        paramLabel = "DIR",
        description = "The directory of the unit file (default: /etc/systemd/system).")
    private Path directory = Path.of("/etc/systemd/system");

    Path file() {
      return directory.resolve(SystemdUnit.NAME);
    }

    boolean serves(Path data) throws IOException {
      return Files.exists(file())
          && SystemdUnit.otherStore(Files.readString(file()), data).isEmpty();
    }

    /**
     * Returns the backup target of the installed service. Returns null if no service with backups
     * is installed for this data directory.
     */
    @Nullable ServiceBackupTarget backupsOf(Path data) throws IOException {
      Path job = directory.resolve(SystemdTimer.BACKUP.serviceFile());
      return Files.exists(job) && serves(data)
          ? SystemdUnit.backupsIn(Files.readString(job)).orElse(null)
          : null;
    }

    /**
     * Writes these unit files, given as contents by file name. Deletes the unit files of the backup
     * and renewal jobs that are not among them.
     */
    void replace(Map<String, String> files) throws IOException {
      for (Map.Entry<String, String> file : files.entrySet()) {
        // Write the file atomically and durably. A power loss could otherwise leave it empty, and
        // systemd treats an empty unit file as a masked unit.
        DurableFiles.replace(
            directory.resolve(file.getKey()), file.getValue().getBytes(StandardCharsets.UTF_8));
      }
      List<String> others = new ArrayList<>(List.of(SystemdUnit.CONTINUOUS_BACKUP));
      Stream.of(SystemdTimer.values()).forEach(timer -> others.addAll(timer.files()));
      others.removeAll(files.keySet());
      for (String name : others) {
        Files.deleteIfExists(directory.resolve(name));
      }
    }

    /**
     * Warns if the installed service belongs to another store. A host has only one such service, so
     * installing or uninstalling it for this store removes the service of the other store.
     */
    void warnOfOtherStore(CommandContext context) throws IOException {
      if (Files.exists(file())) {
        Path data = context.dataDirectory();
        SystemdUnit.otherStore(
                Files.readString(file()), Files.exists(data) ? data.toRealPath() : data)
            .ifPresent(other ->
                context.output().warn("the service no longer starts the store in " + other));
      }
    }
  }

  /** The JSON output. */
  record UnitFile(String file) {}

  /** {@code toyctl service install} */
  @Command(
      name = "install",
      description = {
        "Writes a unit file for systemd. The service starts the nodes of this host when the host"
            + " starts, and restarts nodes that crash.",
        "On the host with ca-key.pem, a timer renews the certificates every week.",
        "The options --data and --config select the store."
      })
  public static final class InstallCommand extends ToyctlCommand {
    @Option(
        names = "--user",
        paramLabel = "NAME",
        defaultValue = "toystore",
        description = "The user who runs the nodes. Default: ${DEFAULT-VALUE}.")
    private String user = "";

    @Option(
        names = "--empty",
        description = "If the service creates the store, start it without any product.")
    private boolean empty;

    @Option(
        names = "--backups",
        paramLabel = "DIR",
        description =
            "Keep a copy in this directory or in s3://BUCKET/PREFIX, which follows the"
                + " store every second. Also make a new backup there every day, keep each for 30"
                + " days, and check the newest every week. Default: the target of the installed"
                + " service, or no backups.")
    private @Nullable String backupsOption;

    @Option(
        names = "--credentials",
        paramLabel = "FILE",
        description = "The file with the access to the bucket; see 'toyctl backup follow --help'.")
    private @Nullable Path credentials;

    @Mixin private final UnitDirectory unit = new UnitDirectory();

    @Override
    public Integer call() throws IOException {
      requireUser();
      ServiceBackupTarget bucket = bucket();
      Path backups =
          backupsOption == null || bucket != null ? null : LocalPath.of("--backups", backupsOption);
      requireBackupDirectory(backups);
      StoreConfig config = context.settings().load();
      // Resolve symbolic links. The service runs "find" to change the owner of the files in this
      // directory, and find does not follow links.
      Path data = Files.createDirectories(context.dataDirectory()).toRealPath();
      List<String> options = new ArrayList<>(List.of("--data", data.toString()));
      Path settings = context.configFile();
      if (settings != null) {
        options.addAll(List.of("--config", settings.toAbsolutePath().normalize().toString()));
      }
      options.addAll(List.of("--port-base", Integer.toString(config.portBase())));
      List<Path> owned = new ArrayList<>(List.of(data));
      if (config.security().encrypted()) {
        owned.add(config.security().certificateDirectory().toRealPath());
      }
      Path sockets = socketDirectory(config.security());
      if (sockets != null) {
        owned.add(sockets);
      }
      unit.warnOfOtherStore(context);
      Path used = settings == null ? RememberedSettings.file(data) : settings;
      warnOfClosedPaths(owned, used);
      permitFirstStart(data);
      ServiceBackupTarget before = unit.backupsOf(data);
      ServiceBackupTarget target = bucket == null ? directoryTarget(before, backups) : bucket;
      if (backups != null && Files.getFileStore(backups).equals(Files.getFileStore(data))) {
        output.warn(backups + " is on the disk of the store, so both would be lost together");
      }
      boolean renews =
          config.security().encrypted()
              && Files.exists(
                  new CertificateFiles(config.security().certificateDirectory()).authorityKey());
      unit.replace(
          new SystemdUnit(
                  context.distribution().home().toAbsolutePath(),
                  Path.of(System.getProperty("java.home")),
                  data,
                  owned,
                  sockets,
                  used == null ? null : used.toAbsolutePath().normalize(),
                  user,
                  options,
                  target,
                  renews,
                  empty)
              .files());
      if (target != null) {
        BackupNotes notes = BackupNotes.ofCreate(data, output::warn);
        if (backupsOption != null) {
          notes.expect(target.address());
        }
        if (before != null && !before.address().equals(target.address())) {
          Files.deleteIfExists(data.resolve(notes.copy(before.address()).fileName()));
        }
        // Write the status file of the continuous backup before that backup has run. The backup is
        // then reported as overdue even if its process never starts.
        notes.note(notes.copy(target.address()));
      }
      output.outcome(
          new UnitFile(unit.file().toString()),
          () ->
              "wrote "
                  + unit.file()
                  + (target == null
                      ? ""
                      : "\nthe service makes a backup in "
                          + target.address()
                          + " every day, adds to it every second, and checks it every week")
                  + (renews
                      ? "\nthe service renews the certificates on this host every week"
                      : ""));
      output.hint("systemctl daemon-reload && systemctl enable --now toystore");
      return ExitCode.OK;
    }

    /**
     * Creates and returns the directory for the sockets through which a proxy reaches the front
     * ends. The nodes could not create it themselves, because systemd restricts where they may
     * write. Returns null if the settings have no such directory.
     */
    private @Nullable Path socketDirectory(SecuritySettings security) throws IOException {
      if (!security.hasProxySockets()) {
        return null;
      }
      Path directory = security.socketDirectory().create().toRealPath();
      try (Stream<Path> files = Files.list(directory)) {
        if (!files.allMatch(file -> file.toString().endsWith(".sock"))) {
          throw new ToyctlException(
              ExitCode.USAGE,
              "security.proxy-sockets",
              directory
                  + " has other files, which the service would take over; choose a directory of its own",
              null);
        }
      }
      ProxyChecks.obstacles(security).forEach(output::warn);
      return directory;
    }

    /**
     * Returns the bucket that {@code --backups} specifies, after checking that it is writable.
     * Returns null if the option specifies no bucket.
     */
    private @Nullable ServiceBackupTarget bucket() throws IOException {
      if ((backupsOption != null && BackupTarget.isBucket(backupsOption))
          != (credentials != null)) {
        throw usage(
            "--credentials",
            "goes together with --backups s3://BUCKET/PREFIX, because the service does not get your environment variables");
      }
      if (backupsOption == null || credentials == null) {
        return null;
      }
      try (BackupDirectory bucket =
          BackupDirectory.at(
              backupsOption,
              credentials,
              Path.of(System.getProperty("java.io.tmpdir")),
              output::warn)) {
        bucket.requireWritable();
        return new ServiceBackupTarget(
            bucket.target().address(), Path.of("/"), credentials.toAbsolutePath().normalize());
      }
    }

    private static @Nullable ServiceBackupTarget directoryTarget(
        @Nullable ServiceBackupTarget installed, @Nullable Path backups) throws IOException {
      ServiceBackupTarget directoryTarget = installed;
      if (backups != null
          && (directoryTarget == null
              || !directoryTarget.address().equals(backups.toRealPath().toString()))) {
        directoryTarget = new ServiceBackupTarget(backups.toRealPath());
      }
      return directoryTarget == null ? null : directoryTarget.asMounted();
    }

    /**
     * Allows the service to create a new store if the data directory contains none.
     *
     * <p>If a service is already installed for this directory, the method only warns of the missing
     * store, and does not allow a new one. A store has then probably existed there before, and its
     * disk is just not mounted.
     */
    private void permitFirstStart(Path data) throws IOException {
      StartObstacles obstacles = new StartObstacles(data);
      Optional<String> missing = obstacles.missingStore();
      missing.ifPresent(output::warn);
      if (missing.isPresent() && !unit.serves(data)) {
        obstacles.permitNewStore();
        output.warn(
            "the service will create a new store there, "
                + (empty
                    ? "without any product"
                    : "with the example toys; --empty leaves them out"));
      }
    }

    /**
     * Warns if file permissions keep the service's user from paths that the service needs. Without
     * this warning, the operator would learn of the problem only from systemd's journal, after
     * having stopped the store.
     */
    private void warnOfClosedPaths(List<Path> owned, @Nullable Path settings) throws IOException {
      InaccessiblePaths closed = new InaccessiblePaths(user);
      for (Path directory : owned) {
        closed.checkReachable(directory);
      }
      for (Path part : context.distribution().parts()) {
        closed.checkReadable(part);
      }
      closed.checkReadable(Path.of(System.getProperty("java.home"), "bin", "java"));
      if (settings != null && owned.stream().noneMatch(settings.toRealPath()::startsWith)) {
        closed.checkReadable(settings);
      }
      if (!closed.list().isEmpty()) {
        output.warn(
            "the permissions of "
                + closed.list()
                + " keep the user "
                + user
                + " from files of the service; move these files, or allow it with chmod o+rX");
      }
    }

    /**
     * Fails unless the backup directory exists and lies outside the data directory. A missing
     * directory is not created, because it more likely means that a disk is not mounted.
     */
    private void requireBackupDirectory(@Nullable Path backups) throws IOException {
      if (backups == null) {
        return;
      }
      if (!Files.isDirectory(backups)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--backups",
            backups + " is not a directory; create it, and mount another disk there",
            "mkdir -p " + ShellWord.quoted(backups));
      }
      Path data = context.dataDirectory();
      if (Files.exists(data) && backups.toRealPath().startsWith(data.toRealPath())) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--backups",
            backups + " is in the data directory, and would be deleted with it",
            "toyctl service install --backups OTHER_DIRECTORY");
      }
    }

    private void requireUser() throws IOException {
      if (!InaccessiblePaths.isUser(user)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--user",
            "there is no user '" + user + "' on this host",
            "useradd --system --user-group " + user);
      }
    }
  }

  /** {@code toyctl service uninstall} */
  @Command(
      name = "uninstall",
      description = "Deletes the unit files. The data of the store remain.")
  public static final class UninstallCommand extends ToyctlCommand {
    @Mixin private final UnitDirectory unit = new UnitDirectory();

    @Override
    public Integer call() throws IOException {
      Path file = unit.file();
      Path enabled = file.resolveSibling("multi-user.target.wants").resolve(SystemdUnit.NAME);
      if (Files.exists(enabled, LinkOption.NOFOLLOW_LINKS)) {
        throw new ToyctlException(
            ExitCode.IN_USE,
            "service",
            "systemd still starts the service; nothing was deleted",
            "systemctl disable --now toystore");
      }
      unit.warnOfOtherStore(context);
      unit.replace(Map.of());
      boolean deleted = Files.deleteIfExists(file);
      output.outcome(
          new UnitFile(file.toString()),
          () -> deleted ? "deleted " + file : file + " does not exist");
      if (deleted) {
        output.hint("systemctl daemon-reload");
      }
      return ExitCode.OK;
    }
  }
}
