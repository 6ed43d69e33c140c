package toystore.toyctl.cli.context;

/**
 * The checks that a command can request when it loads the settings. The command fails if a
 * requested condition does not hold.
 *
 * <p>The <em>recorded</em> settings are those in the file {@code cluster.json} of the data
 * directory.
 */
public enum SettingsCheck {
  /**
   * The settings file with which the nodes were last started is readable and valid. Without this
   * check, an unusable file only causes a warning, because the recorded settings are enough to
   * reach and stop the nodes.
   */
  USABLE_FILE,

  /**
   * If the store uses certificates, toyctl can load the certificate with which it authenticates to
   * the nodes. {@link #OWN_DIRECTORY} and {@link #OWN_PORTS} include this check.
   */
  CERTIFICATE,

  /** The data directory belongs to no other store. */
  OWN_DIRECTORY,

  /**
   * The store's ports are not used by nodes of another data directory, so requests cannot reach the
   * wrong store.
   */
  OWN_PORTS,

  /**
   * The nodes may be started. This means that all checks above pass, that no recovery, restore or
   * engine change is unfinished, and that the settings list the same replicas as the recorded
   * settings.
   */
  STARTABLE,

  /**
   * Not a check, but a request to use the recorded replicas instead of those in the settings file.
   * The supervisor needs this: it must be able to restart nodes even while an operator edits the
   * file to add or remove a replica with {@code toyctl member}.
   */
  RECORDED_REPLICAS
}
