package toystore.deploy.cli.hosts;

import java.util.List;

/**
 * A job that systemd runs regularly while the store's service runs. Each job consists of a timer
 * unit and a service unit.
 */
enum SystemdTimer {
  /**
   * The daily backup. Few sales open at 04:30, and no change to daylight saving time skips that
   * hour.
   */
  BACKUP("toystore-backup", "Back up the toy store", "*-*-* 04:30", "1h"),

  /** The weekly check of the newest backup. It starts after that night's backup has ended. */
  CHECK("toystore-check", "Check the newest backup of the toy store", "Tue *-*-* 05:40", "2h"),

  /**
   * The weekly renewal of the certificates. They are valid for 90 days, so many renewals in a row
   * can fail before a certificate expires.
   */
  RENEWAL("toystore-renew", "Renew the certificates of the toy store", "Mon *-*-* 04:45", "10min");

  private final String name;
  private final String description;
  private final String calendar;
  private final String timeLimit;

  SystemdTimer(String name, String description, String calendar, String timeLimit) {
    this.name = name;
    this.description = description;
    this.calendar = calendar;
    this.timeLimit = timeLimit;
  }

  String timerFile() {
    return name + ".timer";
  }

  String serviceFile() {
    return name + ".service";
  }

  List<String> files() {
    return List.of(timerFile(), serviceFile());
  }

  String timerText() {
    return """
    # Written by 'toyctl service install'. The service of the store starts and stops this timer.
    [Unit]
    Description=%s
    PartOf=%s

    [Timer]
    OnCalendar=%s
    Persistent=true
    """
        .formatted(description, SystemdUnit.NAME, calendar);
  }

  /**
   * Returns the text of the job's service unit.
   *
   * @param needs additional lines for the section Unit
   * @param commands the lines of the section Service that say what the job does
   */
  String serviceText(String needs, String commands) {
    return """
    # Written by 'toyctl service install'. The job runs as root, so the nodes cannot use the key of the
    # certificate authority or change old backups.
    [Unit]
    Description=%s
    After=%s
    %s
    [Service]
    Type=oneshot
    %s
    # A job that hangs must fail, because its timer starts no second one.
    TimeoutStartSec=%s
    # If memory runs out, the kernel ends this job and not the store.
    OOMScoreAdjust=1000
    UMask=0077
    NoNewPrivileges=yes
    """
        .formatted(description, SystemdUnit.NAME, needs, commands, timeLimit);
  }
}
