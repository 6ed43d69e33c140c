package toystore.tests.support.suites;

import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Tag;

/** Each long test has one of these annotations. {@code .ci/run long NAME} runs one suite. */
public final class LongSuite {
  /** The system property that multiplies the repetitions of faults and starts. */
  public static final String REPETITIONS = "repetitions";

  private LongSuite() {}

  /** Returns how often a test repeats a step that it usually makes this many times. */
  public static int repetitions(int usual) {
    String factor = System.getProperty(REPETITIONS, "1");
    if (!factor.matches("[1-9][0-9]{0,3}")) {
      throw new IllegalArgumentException(
          "-D" + REPETITIONS + " must be a factor from 1 to 9999, but is '" + factor + "'");
    }
    return usual * Integer.parseInt(factor);
  }

  /** Searches, simulations, and the faults that are planted for them. */
  @Tag("long")
  @Tag("models")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Models {}

  /** Kills, damaged files and wrong clocks in a running store. */
  @Tag("long")
  @Tag("faults")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Faults {}

  /** Losses of one or two of three hosts. */
  @Tag("long")
  @Tag("hosts")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Hosts {}

  /** New groups, and changes of the members, also in a store that was just upgraded. */
  @Tag("long")
  @Tag("members")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Members {}

  /** Rolling upgrades from older releases, and their stored data. */
  @Tag("long")
  @Tag("upgrades")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Upgrades {}

  /** Lost servers, and what the continuous backup outlasts. */
  @Tag("long")
  @Tag("backups")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Backups {}

  /** Heals, recoveries, restores and archives. */
  @Tag("long")
  @Tag("rescues")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Rescues {}

  /** The pages, and the proxy, streams and rules that they rely on. */
  @Tag("long")
  @Tag("browsers")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Browsers {}

  /** The manual's commands, the launcher and the packages. */
  @Tag("long")
  @Tag("manual")
  @Inherited
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Manual {}
}
