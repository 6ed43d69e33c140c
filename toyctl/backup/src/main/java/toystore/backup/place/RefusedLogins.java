package toystore.backup.place;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import toystore.internal.time.Deadline;

/**
 * The logins that a proxy has recently refused. A command keeps one of these objects for all its
 * connections to a bucket, because a few attempts with a wrong password can lock the account.
 * Thread-safe.
 */
public final class RefusedLogins {
  /** The password may be right after all, for example if the proxy could not check it. */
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

  /** Whether a proxy has refused any login of this command. */
  public boolean exist() {
    return !pauses.isEmpty();
  }
}
