package toystore.toyctl.cli.context;

/** What a command needs besides the values of the settings. The command fails without it. */
public enum SettingsCheck {
  /**
   * The remembered settings file is usable. Without this check an unusable file only causes a
   * warning, because the recorded settings are enough to reach and stop the nodes.
   */
  USABLE_FILE,

  /** This process can identify itself to the nodes. The two following checks include this one. */
  CERTIFICATE,

  /** The data directory belongs to no other store. */
  OWN_DIRECTORY,

  /** Requests do not reach the nodes of another data directory. */
  OWN_PORTS,

  /**
   * All checks above pass, no recovery, restore or change of the engine is incomplete, and the
   * settings have the replicas that the data directory has recorded.
   */
  STARTABLE,

  /**
   * The recorded replicas replace those that the settings file lists. A supervisor must also
   * restart nodes while a person changes this file for {@code toyctl member}.
   */
  RECORDED_REPLICAS
}
