package toystore.toyctl.cluster;

import org.jspecify.annotations.Nullable;

/**
 * Signals that an operation of toyctl failed. The exception says what failed, why, and which
 * command can help.
 */
public class ToyctlException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exitCode;
  private final String what;
  private final String why;
  private final @Nullable String remedy;

  public ToyctlException(int exitCode, String what, String why, @Nullable String remedy) {
    this(exitCode, what, why, remedy, null);
  }

  /**
   * @param exitCode the code with which toyctl ends, one of {@link ExitCode}
   * @param what the operation or object that failed
   * @param why the reason, in one line
   * @param remedy a command that can help the user, or null
   * @param cause the exception that caused this failure, or null
   */
  public ToyctlException(
      int exitCode, String what, String why, @Nullable String remedy, @Nullable Throwable cause) {
    super(what + ": " + why, cause);
    this.exitCode = exitCode;
    this.what = what;
    this.why = why;
    this.remedy = remedy;
  }

  public int exitCode() {
    return exitCode;
  }

  public String what() {
    return what;
  }

  public String why() {
    return why;
  }

  public @Nullable String remedy() {
    return remedy;
  }
}
