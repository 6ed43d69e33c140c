package toystore.node.http.request;

/**
 * Thrown when a request is malformed or not supported. After the error response, the node closes
 * the connection.
 */
final class InvalidRequestException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int status;

  InvalidRequestException(int status, String message) {
    super(message, null, false, false);
    this.status = status;
  }

  static InvalidRequestException malformed(String message) {
    return new InvalidRequestException(400, message);
  }

  int status() {
    return status;
  }

  String reason() {
    return String.valueOf(getMessage());
  }
}
