package toystore.internal.http;

import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.text.ProductName;
import toystore.protocol.api.RestockPolicy;

/**
 * Limits of the values in API requests. A value is checked once, when the request arrives; later
 * code does not check the value again.
 */
public final class InputLimits {
  public static final int MAX_QUANTITY = 1_000_000;

  /** The number of rows in a page if the request gives no limit. */
  public static final int DEFAULT_LIMIT = 100;

  /**
   * The maximum length of a checkout's fields {@code customer} and {@code reference}, in
   * characters.
   */
  public static final int MAX_LABEL = 128;

  /**
   * The maximum length of the reason for a cancellation or for a correction of stock, in
   * characters.
   */
  public static final int MAX_REASON = 500;

  private static final Pattern DIGITS = Pattern.compile("[0-9]{1,18}");

  private InputLimits() {}

  /**
   * Checks a text that the store keeps exactly as it is, and returns it.
   *
   * @throws ApiException with status 400 if it is empty, too long, or cannot be written as UTF-8
   */
  public static String checkText(String field, String text, int maxLength) {
    if (text.isEmpty() || ProductName.length(text) > maxLength) {
      throw ApiException.badRequest(field + " must have 1 to " + maxLength + " characters");
    }
    if (text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
      throw ApiException.badRequest(field + " must not contain half of a surrogate pair");
    }
    return text;
  }

  /**
   * Parses the name of a restock policy.
   *
   * @throws ApiException with status 400 if no policy has this name
   */
  public static RestockPolicy restockPolicy(@Nullable String name) {
    return Stream.of(RestockPolicy.values())
        .filter(policy -> policy.toString().equals(name))
        .findFirst()
        .orElseThrow(() -> ApiException.badRequest("restock must be auto or never"));
  }

  /**
   * Reads the id of a checkout.
   *
   * @throws ApiException with status 404 if no checkout can have this id
   */
  public static UUID checkoutId(String text) {
    try {
      return UUID.fromString(text);
    } catch (IllegalArgumentException e) {
      throw new ApiException(404, "checkout not found");
    }
  }

  /**
   * Checks that a product name has 1 to 64 characters and no control characters, and returns the
   * form in which names are compared ({@link ProductName#canonical}).
   *
   * @throws ApiException with status 400 if the name is invalid
   */
  public static String checkName(String name) {
    String canonical = ProductName.canonical(name);
    int length = ProductName.length(canonical);
    if (length == 0 || length > ProductName.MAX_LENGTH) {
      throw ApiException.badRequest(
          "name must have 1 to " + ProductName.MAX_LENGTH + " characters");
    }
    if (canonical.codePoints().anyMatch(ProductName::isUnprintable)) {
      throw ApiException.badRequest("name must not contain control characters");
    }
    return canonical;
  }

  /**
   * Checks the name of a new product, and returns the form in which names are compared. Nobody
   * could ask for a product with the name {@code .} or {@code ..}, because browsers and other HTTP
   * clients remove these names from a path (RFC 3986, section 5.2.4).
   *
   * @throws ApiException with status 400 if the name is invalid
   */
  public static String checkNewName(String name) {
    String canonical = checkName(name);
    if (canonical.equals(".") || canonical.equals("..")) {
      throw ApiException.badRequest(
          "name must not be '" + canonical + "', because browsers remove it from addresses");
    }
    return canonical;
  }

  /**
   * Checks that one purchase may have this quantity, and returns the quantity.
   *
   * @throws ApiException with status 400 if the quantity is out of range
   */
  public static int checkQuantity(long quantity) {
    if (quantity < 1 || quantity > MAX_QUANTITY) {
      throw ApiException.badRequest("quantity must be a whole number from 1 to " + MAX_QUANTITY);
    }
    return (int) quantity;
  }

  /**
   * Parses a number of at most 18 digits, without a sign.
   *
   * @throws ApiException with status 400 if the text is no such number
   */
  public static long number(String name, String text) {
    if (!DIGITS.matcher(text).matches()) {
      throw new ApiException(
          new ApiProblem(400, name + " must be a whole number of at least 0", text, null));
    }
    return Long.parseLong(text);
  }

  /**
   * Checks that the page size that a request asks for is from 1 to {@code max}.
   *
   * @throws ApiException with status 400 if the number is out of range
   */
  public static void checkLimit(long limit, int max) {
    if (limit < 1 || limit > max) {
      throw ApiException.badRequest("limit must be from 1 to " + max);
    }
  }
}
