package toystore.lab.grade.judge;

import org.jspecify.annotations.Nullable;

/** The meaning of a graded store's answer, independent of the format in which the store sent it. */
public sealed interface ShopReply {
  /**
   * The answer to a product query. The grader needs only the quantity to continue, so the name and
   * the price may be missing.
   *
   * @param priced whether the answer contains a price
   */
  record InStock(long quantity, @Nullable String name, boolean priced) implements ShopReply {}

  record Placed(long number) implements ShopReply {}

  record Found(ShopOrder order) implements ShopReply {}

  /**
   * An error response.
   *
   * @param unsure whether the status (502 to 504) means that the store itself does not know whether
   *     the request was executed
   */
  record Refused(boolean unsure) implements ShopReply {}

  /**
   * An answer that reports no error but cannot be read, because the named field is missing or has
   * the wrong type.
   */
  record Unreadable(String field) implements ShopReply {}

  record Unanswered(boolean timedOut) implements ShopReply {}

  default boolean succeeded() {
    return this instanceof InStock || this instanceof Placed || this instanceof Found;
  }

  default boolean timedOut() {
    return false;
  }

  /**
   * Returns a phrase such as "got no answer", which completes a sentence about a failed request.
   */
  default String failure() {
    return switch (this) {
      case Unreadable unreadable ->
          "got an answer without a readable field '" + unreadable.field() + "'";
      case Unanswered _ -> "got no answer";
      default -> "got an error";
    };
  }
}
