package toystore.client.internal;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.UnsendableTextException;

/**
 * Rejects strings that an HTTP header cannot carry unchanged. The JDK sends a question mark for an
 * accented letter, and HTTP removes leading and trailing spaces. Two different strings could thus
 * arrive as the same value.
 */
public final class HeaderText {
  private static final Pattern NAME = Pattern.compile("[-!#$%&'*+.^_`|~0-9A-Za-z]+");

  /**
   * The headers that the calling program may not set, because they determine what a request does,
   * who sends it, or how its answer is encoded.
   */
  private static final Pattern RESERVED =
      Pattern.compile(
          "authorization|idempotency-key|order-proof|last-event-id|accept|accept-encoding|range"
              + "|content-.*|if-.*|host|connection|keep-alive|expect|upgrade|te|trailer"
              + "|transfer-encoding",
          Pattern.CASE_INSENSITIVE);

  private HeaderText() {}

  /**
   * Validates and returns the additional headers of a request.
   *
   * @param ofShop the custom headers of the program that uses the client. A header with a null
   *     value is omitted
   * @param proof the proof of an order, or null
   * @throws UnsendableTextException if a header cannot be transmitted unchanged, or would change
   *     the meaning of the request
   */
  public static Map<String, String> headers(
      Map<String, ? extends @Nullable String> ofShop, @Nullable String proof) {
    Map<String, String> all = new LinkedHashMap<>();
    ofShop.forEach((name, value) -> {
      if (!NAME.matcher(name).matches()) {
        throw new UnsendableTextException(
            "the name of a header must be one word of ASCII, such as X-Request-Id");
      }
      if (RESERVED.matcher(name).matches()) {
        throw new UnsendableTextException(
            "only the client may send the header "
                + name
                + "; give a key or a proof to the method, and a token to StoreAccess");
      }
      if (value != null) {
        all.put(name, exact("the header " + name, value));
      }
    });
    if (proof != null) {
      all.put(ApiHttpClient.ORDER_PROOF, exact("the proof of an order", proof));
    }
    return all;
  }

  /**
   * Throws if the idempotency key is null. Without a key, each retry of a write would take effect
   * again.
   */
  public static void requireKey(@Nullable String key) {
    if (key == null) {
      throw new UnsendableTextException(
          "a key must not be null, because the client may repeat the request");
    }
  }

  /**
   * Checks that a header can carry the text unchanged, and returns the text. The message of the
   * exception does not contain the text, because it may be a secret.
   *
   * @throws UnsendableTextException if the text cannot be transmitted unchanged
   */
  static String exact(String what, String text) {
    if (!text.chars().allMatch(c -> c >= ' ' && c <= '~')) {
      throw new UnsendableTextException(
          what + " must be printable ASCII, because HTTP changes other characters");
    }
    if (text.startsWith(" ") || text.endsWith(" ")) {
      throw new UnsendableTextException(
          what + " must not begin or end with a space, because HTTP removes it");
    }
    return text;
  }
}
