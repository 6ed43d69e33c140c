package toystore.toyctl.cli.context;

import static java.util.Objects.requireNonNullElse;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Determines the time zone of this computer. Also chooses the zone for a time that the user has
 * typed without an offset.
 */
public final class HostZone {
  public static final String UTC = "UTC";

  /** The advice that messages give to the user if the store has no time zone. */
  public static final String ADVICE =
      "set zone in the store's settings, for example to Europe/Berlin or UTC";

  private HostZone() {}

  /**
   * Returns this computer's zone as a value for the setting {@code zone}, or empty if Java has no
   * IANA name for it.
   */
  public static Optional<String> name() {
    return name(ZoneId.systemDefault(), requireNonNullElse(System.getenv("TZ"), ""));
  }

  /**
   * Returns the IANA name of {@code zone}, which is Java's default zone. Returns empty if the zone
   * has no such name, or if Java has only guessed the name. Java guesses a name from the current
   * UTC offset if it does not recognise the zone that this computer is set to. In London in winter,
   * the guess is GMT, which is a valid name but has the wrong offset in summer.
   *
   * @param variable the value of the environment variable TZ, or an empty string
   */
  static Optional<String> name(ZoneId zone, String variable) {
    boolean isGuess = zone.getId().equals("GMT") && !List.of("", "GMT").contains(variable);
    if (isGuess || !StoreConfig.isZone(zone.getId())) {
      return Optional.empty();
    }
    return Optional.of(zone.normalized().equals(ZoneOffset.UTC) ? UTC : zone.getId());
  }

  static boolean isUtc() {
    return name().equals(Optional.of(UTC));
  }

  /**
   * Returns the zone in which to interpret a time that the user has typed without an offset.
   *
   * @param setting the store's setting {@code zone}, which may be empty
   * @throws ToyctlException if the store has no zone and this computer is not in UTC. The store
   *     would read the time as UTC, but the user most likely means local time
   */
  public static ZoneId forTypedTime(String setting) {
    if (setting.isEmpty() && !isUtc()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "a time without an offset",
          "the store has no zone and would read this time as UTC, but this computer is in another zone;"
              + " add an offset such as +01:00, or "
              + ADVICE,
          "toyctl config show");
    }
    return ZoneId.of(setting.isEmpty() ? UTC : setting);
  }
}
