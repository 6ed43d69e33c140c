package toystore.tests.support.polling;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Sets Awaitility's default timeout, which applies to every wait that specifies no timeout of its
 * own. The built-in default of 10 s is too short when several modules run their tests at once on
 * two cores. JUnit loads this class through {@code ServiceLoader}.
 */
public final class DefaultDeadline implements LauncherSessionListener {
  @Override
  public void launcherSessionOpened(LauncherSession session) {
    install();
  }

  /**
   * Sets the default timeout to one minute. A JVM that runs test code without JUnit must call this
   * method itself.
   */
  public static void install() {
    Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
  }
}
