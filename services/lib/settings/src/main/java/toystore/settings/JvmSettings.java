package toystore.settings;

import static toystore.settings.ConfigException.require;

import java.util.List;

/**
 * The settings in the section {@code jvm}: options of the Java virtual machines that toyctl starts.
 *
 * @param profile the name of a {@link JvmProfile}, or "auto"
 * @param oneProcess whether the nodes of a host that start together share a process
 */
public record JvmSettings(
    String profile,
    String common,
    String catalog,
    String order,
    String frontend,
    boolean oneProcess) {
  /** With this value of {@code jvm.profile}, the number of cores determines the profile. */
  static final String AUTO = "auto";

  private static final List<String> PROFILES = List.of(AUTO, "small", "standard");

  public JvmSettings {
    require(
        PROFILES.contains(profile),
        "jvm.profile: '" + profile + "' is not one of " + String.join(", ", PROFILES));
  }
}
