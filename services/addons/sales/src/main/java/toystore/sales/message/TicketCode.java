package toystore.sales.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.security.MessageDigest;
import toystore.internal.http.ApiException;

/**
 * The code of a ticket, in Crockford's base 32. Here the <em>unit</em> is the ticket's number
 * within its order. A code has 16 to 26 characters, and consists of four parts: a signature of 13
 * characters that only the store can compute, one character that says how many digits the unit has,
 * the unit, and the order's number.
 *
 * <p>The code contains the order's number and the unit, so the store can find the ticket without an
 * index. The format must not change, because printed tickets use it.
 *
 * @param signature the first 13 characters, which encode 65 bits
 */
public record TicketCode(String signature, long order, int unit) {
  private static final String DIGITS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
  private static final int BITS = 5;
  private static final int SIGNATURE_LENGTH = 13;
  private static final int MAX_UNIT_LENGTH = 4;
  private static final int MAX_ORDER_LENGTH = 8;

  /** Returns the code whose signature is the first 65 bits of {@code mac}. */
  public static TicketCode of(byte[] mac, long order, int unit) {
    BigInteger bits = new BigInteger(1, mac);
    StringBuilder signature = new StringBuilder();
    for (int i = 1; i <= SIGNATURE_LENGTH; i++) {
      signature.append(digit(bits.shiftRight(Byte.SIZE * mac.length - BITS * i).intValue()));
    }
    return new TicketCode(signature.toString(), order, unit);
  }

  /**
   * Parses a code that a person has typed or a scanner has sent.
   *
   * @throws ApiException with status 404 if no ticket can have this code
   */
  public static TicketCode parse(String text) {
    String code = normalized(text);
    int unitAt = SIGNATURE_LENGTH + 1;
    int orderAt =
        code.length() > unitAt ? unitAt + DIGITS.indexOf(code.charAt(SIGNATURE_LENGTH)) : 0;
    if (orderAt <= unitAt
        || orderAt > unitAt + MAX_UNIT_LENGTH
        || code.length() <= orderAt
        || code.length() > orderAt + MAX_ORDER_LENGTH) {
      throw unknown();
    }
    TicketCode read =
        new TicketCode(
            code.substring(0, SIGNATURE_LENGTH),
            number(code.substring(orderAt)),
            (int) number(code.substring(unitAt, orderAt)));
    // Reject leading zeros in the unit or the order number. They would give the same ticket a
    // second code.
    if (read.unit == 0 || !read.text().equals(code)) {
      throw unknown();
    }
    return read;
  }

  /**
   * Returns the error for a code that belongs to no ticket. The message does not repeat the
   * client's text, which may be long.
   */
  public static ApiException unknown() {
    return new ApiException(404, "no ticket has this code");
  }

  private static String normalized(String text) {
    StringBuilder code = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char typed = text.charAt(i);
      // Skip every kind of space and dash, because a mail program or a phone can replace a plain
      // hyphen or space with a typographic one.
      if (Character.isWhitespace(typed)
          || Character.isSpaceChar(typed)
          || Character.getType(typed) == Character.DASH_PUNCTUATION) {
        continue;
      }
      char upper = typed < 0x80 ? Character.toUpperCase(typed) : typed;
      char digit = upper == 'O' ? '0' : upper == 'I' || upper == 'L' ? '1' : upper;
      if (DIGITS.indexOf(digit) < 0) {
        throw unknown();
      }
      code.append(digit);
    }
    return code.toString();
  }

  private static char digit(long lowestBits) {
    return DIGITS.charAt((int) (lowestBits & (DIGITS.length() - 1)));
  }

  private static long number(String digits) {
    return digits.chars().mapToLong(DIGITS::indexOf).reduce(0, (high, low) -> (high << BITS) | low);
  }

  private static String digits(long number) {
    return (number >>> BITS == 0 ? "" : digits(number >>> BITS)) + digit(number);
  }

  /** Returns the code as the API shows it. */
  public String text() {
    String ofUnit = digits(unit);
    return signature + digit(ofUnit.length()) + ofUnit + digits(order);
  }

  /**
   * Compares two codes in constant time, so that the duration of a refusal reveals no part of a
   * signature.
   */
  public boolean matches(TicketCode other) {
    return MessageDigest.isEqual(text().getBytes(UTF_8), other.text().getBytes(UTF_8));
  }

  /** Omits the signature, so that somebody who reads a node's log file cannot use the ticket. */
  @Override
  public String toString() {
    return "ticket " + unit + " of order " + order;
  }
}
