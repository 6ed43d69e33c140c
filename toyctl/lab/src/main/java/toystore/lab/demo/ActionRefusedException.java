package toystore.lab.demo;

/**
 * Signals that the demo's server refuses a request, for example because the requested action of the
 * console is unknown or is not possible in the current state.
 */
final class ActionRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int status;

  /**
   * Creates the exception for an error response.
   *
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
