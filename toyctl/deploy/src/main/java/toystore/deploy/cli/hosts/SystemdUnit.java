package toystore.deploy.cli.hosts;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the unit files with which systemd runs the nodes of one host, and the jobs for backups
 * and for renewing certificates.
 *
 * @param home the directory that contains bin/toyctl
 * @param javaHome the JDK
 * @param data the data directory of the store
 * @param owned the directories whose files the user of the service must be able to read
 * @param sockets the directory in which front ends create their sockets for a proxy, or null
 * @param settings the settings file of the store, or null
 * @param user the user who runs the nodes
 * @param options the options of toyctl that select the store
 * @param backups the target of the backups, or null for no backups
 * @param renews whether this host renews the certificates
 * @param empty whether a new store begins without products
 */
record SystemdUnit(
    Path home,
    Path javaHome,
    Path data,
    List<Path> owned,
    @Nullable Path sockets,
    @Nullable Path settings,
    String user,
    List<String> options,
    @Nullable ServiceBackupTarget backups,
    boolean renews,
    boolean empty) {
  static final String NAME = "toystore.service";

  static final String CONTINUOUS_BACKUP = "toystore-follow.service";

  /**
   * The prefix of the line that records the address of the backup bucket. systemd ignores this
   * line. The next {@code toyctl service install} reads the bucket from it.
   */
  private static final String BUCKET = "X-Bucket=";

  private static final String DATA = "ReadWritePaths=";

  /**
   * The prefix of the line that makes systemd mount the backup disk before a job runs. Otherwise a
   * backup could be written to the local disk while the backup disk is not mounted.
   */
  private static final String BACKUPS = "RequiresMountsFor=";

  /**
   * The prefix of the line that checks that the backup disk really is mounted. It is needed because
   * {@code RequiresMountsFor} covers only the mounts that /etc/fstab or a unit describes.
   */
  private static final String MOUNTED = "ExecStartPre=/bin/mountpoint ";

  /**
   * A shell wrapper that tries the command after it up to five times, 120 s apart. Retries are
   * needed because systemd runs a missed backup when the host starts, before the store is ready.
   *
   * <p>The systemd setting {@code Restart=} cannot replace this wrapper. With that setting, systemd
   * marks a job as failed only when its restarts exceed a rate limit. A job whose attempts take a
   * long time to fail stays below that limit, so it would never be listed as failed.
   */
  private static final String FIVE_TRIES =
      "/bin/sh -c 'for try in 1 2 3 4; do \"$$0\" \"$$@\" && exit; sleep 120; done; exec \"$$0\" \"$$@\"' ";

  SystemdUnit {
    owned = List.copyOf(owned);
    options = List.copyOf(options);
  }

  /** Returns the text of each unit file, by file name. */
  Map<String, String> files() {
    Map<SystemdTimer, String> jobs = new EnumMap<>(SystemdTimer.class);
    Map<String, String> files = new LinkedHashMap<>();
    if (backups != null) {
      Path credentials = backups.credentials();
      String needs =
          credentials == null
              ? BACKUPS + word(backups.address()) + "\n"
              : BACKUPS + word(credentials) + "\n" + BUCKET + word(backups.address()) + "\n";
      String mounted = MOUNTED + words(Stream.of(backups.mountPoint())) + "\n";
      // Use /var/tmp for temporary files, because Debian 13 keeps /tmp in memory.
      String directory =
          " --dir "
              + words(Stream.of(backups.address()))
              + (credentials == null ? "" : " --credentials " + words(Stream.of(credentials)))
              + " --temp-dir /var/tmp";
      String create = toyctl() + " --timeout 60 backup create --keep-for 30d" + directory;
      String check = toyctl() + " --timeout 600 backup check" + directory;
      files.put(
          CONTINUOUS_BACKUP,
          continuousBackupUnit(
              mounted + job(toyctl() + " backup follow --keep-for 30d" + directory)));
      jobs.put(
          SystemdTimer.BACKUP,
          SystemdTimer.BACKUP.serviceText(needs, mounted + job(FIVE_TRIES + create)));
      // The check restores the backup into a temporary directory. With PrivateTmp, systemd deletes
      // that directory even if the check is killed.
      jobs.put(
          SystemdTimer.CHECK,
          SystemdTimer.CHECK.serviceText(
              needs + "After=" + SystemdTimer.BACKUP.serviceFile() + "\n",
              mounted + job(check) + "\nPrivateTmp=yes"));
    }
    if (renews) {
      jobs.put(
          SystemdTimer.RENEWAL,
          SystemdTimer.RENEWAL.serviceText("", job(toyctl() + " certs renew")));
    }
    files.put(NAME, text(jobs.keySet()));
    jobs.forEach((timer, service) -> {
      files.put(timer.timerFile(), timer.timerText());
      files.put(timer.serviceFile(), service);
    });
    return files;
  }

  /**
   * Returns the text of the unit that runs the continuous backup. Unlike the other backup units, it
   * has no {@code RequiresMountsFor} for the backup disk. If the disk failed to mount, that
   * requirement would fail, and systemd would not try to start the unit again.
   */
  private static String continuousBackupUnit(String commands) {
    return """
    # Written by 'toyctl service install'. The service of the store starts and stops this continuous
    # backup. It runs as root, so the nodes cannot change the backups.
    [Unit]
    Description=Keep the backup of the toy store up to date
    PartOf=%1$s
    After=%1$s
    StartLimitIntervalSec=0

    [Service]
    Type=exec
    %2$s
    SuccessExitStatus=143
    Restart=always
    RestartSec=5
    OOMScoreAdjust=500
    UMask=0077
    PrivateTmp=yes
    NoNewPrivileges=yes
    """
        .formatted(NAME, commands);
  }

  /**
   * Returns the lines that run a command as a job. When the job ends, even with a failure, the
   * service's user becomes the owner of the files that the job wrote in the store's directories, so
   * that the nodes can read them.
   */
  private String job(String command) {
    return String.join(
        "\n",
        "Environment=" + word("JAVA_HOME=" + javaHome),
        "ExecStart=" + command,
        "ExecStopPost=" + ownership());
  }

  /**
   * Parses the backup target from the text of the backup job's unit file. Version 1.2.0 wrote no
   * mount point into that file, so the mount point defaults to "/".
   */
  static Optional<ServiceBackupTarget> backupsIn(String text) {
    Path mountPoint = Path.of(wordAfter(MOUNTED, text.replace("$$", "$")).orElse("/"));
    String bucket = wordAfter(BUCKET, text).orElse(null);
    return wordAfter(BACKUPS, text)
        .map(needed ->
            bucket == null
                ? new ServiceBackupTarget(needed, mountPoint, null)
                : new ServiceBackupTarget(bucket, mountPoint, Path.of(needed)));
  }

  private static Optional<String> wordAfter(String key, String text) {
    return text.lines()
        .filter(line -> line.startsWith(key))
        .map(line -> line.substring(key.length()).replaceFirst("^\"(.*)\"$", "$1"))
        .map(word -> word.replaceAll("\\\\(.)", "$1").replace("%%", "%"))
        .findFirst();
  }

  private String text(Set<SystemdTimer> timers) {
    String wanted =
        timers.stream().map(timer -> " " + timer.timerFile()).collect(Collectors.joining())
            + (backups == null ? "" : " " + CONTINUOUS_BACKUP);
    String needed =
        Stream.concat(owned.stream(), Stream.of(settings, home, javaHome))
            .filter(Objects::nonNull)
            .map(SystemdUnit::word)
            .collect(Collectors.joining(" "));
    return """
    # Written by 'toyctl service install'. The main process is the supervisor, which starts the nodes
    # of this host and restarts those that crash. See docs/reference/toyctl.md.
    [Unit]
    Description=Toy store
    Wants=network-online.target%6$s
    After=network-online.target
    RequiresMountsFor=%7$s
    # The service never gives up, because a cause such as a full disk can end at any time.
    StartLimitIntervalSec=0

    [Service]
    Type=exec
    User=%1$s
    Environment=%2$s
    # Files that root has created, for example new certificates, belong to the service afterwards. Only
    # root can use the private key of the certificate authority.
    ExecStartPre=+%3$s
    ExecStart=%4$s supervise --start --service%8$s
    ExecReload=+%3$s
    # If the supervisor has ended, for example after 'toyctl down', there is nothing to stop.
    ExecStop=/bin/sh -c 'test -z "$$MAINPID" || exec "$$0" "$$@"' %4$s --timeout 60 down --force
    TimeoutStopSec=90
    # After SIGTERM, the supervisor ends with this code. It then restarts neither itself nor the nodes.
    SuccessExitStatus=143
    Restart=on-failure
    RestartSec=2
    # The nodes continue to run while systemd restarts the supervisor.
    KillMode=process
    OOMPolicy=continue
    LimitNOFILE=65536
    UMask=0077

    ReadWritePaths=%5$s%9$s
    ProtectSystem=strict
    ProtectHome=read-only
    PrivateTmp=yes
    PrivateDevices=yes
    ProtectClock=yes
    ProtectControlGroups=yes
    ProtectHostname=yes
    ProtectKernelLogs=yes
    ProtectKernelModules=yes
    ProtectKernelTunables=yes
    NoNewPrivileges=yes
    CapabilityBoundingSet=
    LockPersonality=yes
    RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6
    RestrictNamespaces=yes
    RestrictRealtime=yes
    RestrictSUIDSGID=yes
    SystemCallArchitectures=native
    SystemCallFilter=@system-service

    [Install]
    WantedBy=multi-user.target
    """
        .formatted(
            user,
            word("JAVA_HOME=" + javaHome),
            ownership(),
            toyctl(),
            word(data),
            wanted,
            needed,
            empty ? " --empty" : "",
            sockets == null ? "" : "\n" + DATA + word(sockets));
  }

  /**
   * Checks whether the text of a unit file belongs to another store than the one in the directory
   * {@code data}. If so, returns the data directory of that other store, still quoted as in the
   * text. Otherwise returns empty.
   */
  static Optional<String> otherStore(String text, Path data) {
    return text.lines()
        .filter(line -> line.startsWith(DATA))
        .map(line -> line.substring(DATA.length()))
        .limit(1)
        .filter(served -> !served.equals(word(data)))
        .findFirst();
  }

  private String toyctl() {
    return words(Stream.concat(Stream.of(home.resolve("bin/toyctl")), options.stream()));
  }

  /**
   * Returns the command that makes the service's user the owner of the files in the {@code owned}
   * directories, except the private key of the certificate authority. The command also skips the
   * status files of the continuous backup ({@code following-*}), because chown fails if such a file
   * is renamed while the command runs.
   */
  private String ownership() {
    return "/usr/bin/find "
        + words(owned.stream())
        + (" -ignore_readdir_race ! -user "
            + user
            + " ! -name ca-key.pem ! -name following-* -execdir chown -h "
            + user
            + ": {} +");
  }

  /**
   * Quotes and joins the words of a command line. It also escapes dollar signs, which systemd
   * expands as variables only in command lines.
   */
  private static String words(Stream<?> words) {
    return words
        .map(word -> word(word.toString().replace("$", "$$")))
        .collect(Collectors.joining(" "));
  }

  /**
   * Escapes a word for a unit file, and quotes it if systemd would otherwise split or change it.
   */
  private static String word(Object word) {
    String escaped = word.toString().replace("%", "%%").replace("\\", "\\\\").replace("\"", "\\\"");
    return escaped.matches("[\\w%./:=@,+-]+") ? escaped : '"' + escaped + '"';
  }
}
