package toystore.toyctl.cluster;

/** The exit codes of {@code toyctl}. Scripts rely on these codes. */
public final class ExitCode {
  public static final int OK = 0;
  public static final int FAILED = 1;

  /** The command line or the settings are invalid. */
  public static final int USAGE = 2;

  public static final int NOT_RUNNING = 3;
  public static final int STATE_UNKNOWN = 4;

  /** The deadline of the command passed. The operation can still complete. */
  public static final int TIMED_OUT = 5;

  /** A port, a node or a data directory that the command needs is in use. */
  public static final int IN_USE = 6;

  public static final int VERIFICATION_FAILED = 7;

  /**
   * People can buy, but a node is not ready, or a replica has another history than the rest of its
   * group (for example, it has missed a restore). Only {@code toyctl status} ends with this code.
   */
  public static final int DEGRADED = 10;

  /**
   * Nobody can buy. {@code toyctl status} ends with this code whenever a running store cannot sell.
   * Other commands, such as {@code up} and {@code buy}, use it only if the store has stopped its
   * sales after a rollback.
   */
  public static final int NO_QUORUM = 11;

  private ExitCode() {}
}
