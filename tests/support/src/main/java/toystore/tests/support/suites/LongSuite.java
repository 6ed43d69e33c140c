package toystore.tests.support.suites;

import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Tag;

/**
 * The annotations that assign long-running tests to suites. Each long test has one of these
 * annotations. The command {@code .ci/run long NAME} runs one suite.
 */
public final class LongSuite {
  /**
   * The name of the system property that multiplies how often tests repeat steps such as injecting
   * a fault or starting a store.
   */
  public static final String REPETITIONS = "repetitions";

  private LongSuite() {}

  /**
   * Returns how often a test must repeat a step: {@code usual} times the factor in the system
   * property {@link #REPETITIONS}, which is 1 by default.
   */
  public static int repetitions(int usual) {
    String factor = System.getProperty(REPETITIONS, "1");
    if (!factor.matches("[1-9][0-9]{0,3}")) {
      throw new IllegalArgumentException(
          "-D" + REPETITIONS + " must be a factor from 1 to 9999, but is '" + factor + "'");
    }
    return usual * Integer.parseInt(factor);
  }

  /**
   * The suite of state-space searches and simulations. It also contains tests that insert
   * deliberate bugs, to show that the searches and simulations detect these bugs.
   */
  @Tag("long")
  @Tag("models")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Models {}

  /** The suite that tests a running store with killed processes, damaged files and wrong clocks. */
  @Tag("long")
  @Tag("faults")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Faults {}

  /** The suite that tests a store on three hosts when one or two hosts are lost. */
  @Tag("long")
  @Tag("hosts")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Hosts {}

  /**
   * The suite that tests the creation of Raft groups and changes of their membership, also in a
   * store that was just upgraded.
   */
  @Tag("long")
  @Tag("members")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Members {}

  /**
   * The suite that tests rolling upgrades from older releases, and reading the data that those
   * releases have stored.
   */
  @Tag("long")
  @Tag("upgrades")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Upgrades {}

  /**
   * The suite that tests backups: recovery from the loss of a server, and the failures that the
   * continuous backup must survive.
   */
  @Tag("long")
  @Tag("backups")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Backups {}

  /**
   * The suite that tests the repair of replicas ({@code toyctl heal}), other recoveries, restores
   * from backups, and archives of old orders.
   */
  @Tag("long")
  @Tag("rescues")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Rescues {}

  /**
   * The suite that tests the web pages in real browsers. It also tests features that the pages use:
   * the reverse proxy, the event streams, and the store's rules for products and pools.
   */
  @Tag("long")
  @Tag("browsers")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Browsers {}

  /**
   * The suite that tests the commands in the manual, the launcher script and the packages in which
   * the store is distributed.
   */
  @Tag("long")
  @Tag("manual")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Manual {}
}
