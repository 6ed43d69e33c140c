package toystore.protocol.api;

/** A text would not arrive as it was given, so no request was sent. */
public final class UnsendableTextException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public UnsendableTextException(String message) {
    super(message);
  }
}
