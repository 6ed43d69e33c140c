package toystore.lab.demo;

/** Signals that an action is unknown or not possible now. */
final class ActionRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int status;

  /**
   * @param status the HTTP status of the response
   * @param message the reason, for the person who uses the console
   */
  ActionRefusedException(int status, String message) {
    super(message);
    this.status = status;
  }

  int status() {
    return status;
  }
}
