package toystore.backup.targets;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import toystore.internal.time.Deadline;

/**
 * The logins that an HTTP proxy has recently refused, and that must not be tried again for a while.
 * A few attempts with a wrong password can lock the account, so a command shares one instance among
 * all its connections to a bucket. Thread-safe.
 */
public final class RefusedLogins {
  /**
   * How long a refused login is not tried again. It is retried eventually because the password may
   * be right after all, for example if the proxy was unable to check it.
   */
  private static final Duration PAUSE = Duration.ofMinutes(30);

  private final Map<String, Deadline> pauses = new ConcurrentHashMap<>();

  /**
   * @param login the address of the proxy, with its user and password
   */
  void add(String login) {
    pauses.put(login, Deadline.in(PAUSE));
  }

  boolean contains(String login) {
    Deadline pause = pauses.get(login);
    return pause != null && !pause.passed();
  }

  /** Returns whether a proxy has refused any login of this command. */
  public boolean exist() {
    return !pauses.isEmpty();
  }
}
