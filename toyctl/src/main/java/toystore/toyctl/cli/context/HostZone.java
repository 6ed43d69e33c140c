package toystore.toyctl.cli.context;

import static java.util.Objects.requireNonNullElse;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** The time zone of this computer, and what it means for a store whose settings name none. */
public final class HostZone {
  public static final String UTC = "UTC";

  /** What the user must do for a store that has no zone. */
  public static final String ADVICE =
      "set zone in the store's settings, for example to Europe/Berlin or UTC";

  private HostZone() {}

  /** The value for the setting {@code zone}, or empty if Java knows no IANA name for this zone. */
  public static Optional<String> name() {
    return name(ZoneId.systemDefault(), requireNonNullElse(System.getenv("TZ"), ""));
  }

  /**
   * Java names a zone that it does not recognise after its present offset. In London's winter, that
   * gives the valid name GMT, whose clocks would be wrong in summer.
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
   * Returns the zone of a time that the user has typed without an offset.
   *
   * @param setting the store's setting {@code zone}, which may be empty
   * @throws ToyctlException if the store has no zone and this computer is not in UTC, because the
   *     user then most likely means another time than the store would understand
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
