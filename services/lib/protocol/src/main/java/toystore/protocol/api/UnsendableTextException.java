package toystore.protocol.api;

/**
 * Thrown if a string cannot be sent to the store unchanged, for example a header value that is not
 * printable ASCII. No request was sent.
 */
public final class UnsendableTextException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public UnsendableTextException(String message) {
    super(message);
  }
}
