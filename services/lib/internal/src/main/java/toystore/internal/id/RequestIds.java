package toystore.internal.id;

/**
 * Ids of requests. A client can choose the id of a request. The response repeats the id, and the
 * node's log file refers to a failed request by its id.
 */
public final class RequestIds {
  private static final int MAX_LENGTH = 128;

  private RequestIds() {}

  /**
   * Returns whether a client may choose this id. A valid id has 1 to 128 letters, digits or
   * characters of {@code -._~+/=:@}. So an id cannot break the format of a line in the node's log
   * file.
   */
  public static boolean isValid(String id) {
    return !id.isEmpty()
        && id.length() <= MAX_LENGTH
        && id.chars()
            .allMatch(c ->
                (c >= 'a' && c <= 'z')
                    || (c >= 'A' && c <= 'Z')
                    || (c >= '0' && c <= '9')
                    || "-._~+/=:@".indexOf(c) >= 0);
  }

  /** Creates an id that no other request has. */
  public static String create() {
    return Uuids.fresh().toString();
  }
}
