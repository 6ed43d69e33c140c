package toystore.toyctl.cli.hosts;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unit files with which systemd runs the nodes of one host, and their regular jobs.
 *
 * @param home the directory that contains bin/toyctl
 * @param javaHome the JDK
 * @param data the data directory of the store
 * @param owned the directories whose files the user of the service must be able to read
 * @param user the user who runs the nodes
 * @param options the options of toyctl that select the store
 * @param backups the directory of the daily backups, or null for none
 * @param renews whether this host renews the certificates
 */
record SystemdUnit(
    Path home,
    Path javaHome,
    Path data,
    List<Path> owned,
    String user,
    List<String> options,
    @Nullable Path backups,
    boolean renews) {
  static final String NAME = "toystore.service";

  private static final String DATA = "ReadWritePaths=";

  /** No backup must go to the local disk because the other one is not mounted. */
  private static final String BACKUPS = "RequiresMountsFor=";

  SystemdUnit {
    owned = List.copyOf(owned);
    options = List.copyOf(options);
  }

  /** The text of each file, by its name. */
  Map<String, String> files() {
    Map<SystemdTimer, String> jobs = new EnumMap<>(SystemdTimer.class);
    String start = "Environment=" + word("JAVA_HOME=" + javaHome) + "\nExecStart=" + toyctl();
    if (backups != null) {
      jobs.put(
          SystemdTimer.BACKUP,
          SystemdTimer.BACKUP.serviceText(
              BACKUPS + word(backups) + "\n",
              start
                  + " --timeout 60 backup create --keep-for 30d --dir "
                  + words(Stream.of(backups))));
    }
    if (renews) {
      // The nodes need their new files even if a later certificate has failed.
      jobs.put(
          SystemdTimer.RENEWAL,
          SystemdTimer.RENEWAL.serviceText(
              "", start + " certs renew\nExecStopPost=" + ownership()));
    }
    Map<String, String> files = new LinkedHashMap<>();
    files.put(NAME, text(jobs.keySet()));
    jobs.forEach(
        (timer, service) -> {
          files.put(timer.timerFile(), timer.timerText());
          files.put(timer.serviceFile(), service);
        });
    return files;
  }

  /** The directory of the backups in the text of their job. */
  static Optional<Path> backupsIn(String text) {
    return text.lines()
        .filter(line -> line.startsWith(BACKUPS))
        .map(line -> line.substring(BACKUPS.length()).replaceFirst("^\"(.*)\"$", "$1"))
        .map(word -> Path.of(word.replaceAll("\\\\(.)", "$1").replace("%%", "%")))
        .findFirst();
  }

  private String text(Set<SystemdTimer> timers) {
    String wanted =
        timers.stream().map(timer -> " " + timer.timerFile()).collect(Collectors.joining());
    return """
    # Written by 'toyctl service install'. The main process is the supervisor, which starts the nodes
    # of this host and restarts those that crash. See docs/reference/toyctl.md.
    [Unit]
    Description=Toy store
    Wants=network-online.target%6$s
    After=network-online.target

    [Service]
    Type=exec
    User=%1$s
    Environment=%2$s
    # Files that root has created, for example new certificates, belong to the service afterwards. Only
    # root can use the private key of the certificate authority.
    ExecStartPre=+%3$s
    ExecStart=%4$s supervise --start
    ExecReload=+%3$s
    # If the supervisor has ended, for example after 'toyctl down', there is nothing to stop.
    ExecStop=/bin/sh -c 'test -z "$$MAINPID" || exec "$$0" "$$@"' %4$s --timeout 60 down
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

    ReadWritePaths=%5$s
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
        .formatted(user, word("JAVA_HOME=" + javaHome), ownership(), toyctl(), word(data), wanted);
  }

  /** The data directory in the text of a unit, as it is written there, unless it is this one. */
  static Optional<String> otherStore(String text, Path data) {
    return text.lines()
        .filter(line -> line.startsWith(DATA))
        .map(line -> line.substring(DATA.length()))
        .filter(served -> !served.equals(word(data)))
        .findFirst();
  }

  private String toyctl() {
    return words(Stream.concat(Stream.of(home.resolve("bin/toyctl")), options.stream()));
  }

  private String ownership() {
    return "/usr/bin/find "
        + words(owned.stream())
        + (" ! -user " + user + " ! -name ca-key.pem -execdir chown -h " + user + ": {} +");
  }

  /** The words of a command. Only in commands, systemd replaces variables after a dollar sign. */
  private static String words(Stream<?> words) {
    return words
        .map(word -> word(word.toString().replace("$", "$$")))
        .collect(Collectors.joining(" "));
  }

  /** Quotes a word if systemd would otherwise change it. */
  private static String word(Object word) {
    String escaped = word.toString().replace("%", "%%").replace("\\", "\\\\").replace("\"", "\\\"");
    return escaped.matches("[\\w%./:=@,+-]+") ? escaped : '"' + escaped + '"';
  }
}
