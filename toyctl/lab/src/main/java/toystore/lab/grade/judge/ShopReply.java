package toystore.lab.grade.judge;

import org.jspecify.annotations.Nullable;

/** What an answer means, in whichever dialect it came. */
public sealed interface ShopReply {
  /** A product. Only its quantity is needed to go on, so the other fields may be missing. */
  record InStock(long quantity, @Nullable String name, boolean priced) implements ShopReply {}

  record Placed(long number) implements ShopReply {}

  record Found(ShopOrder order) implements ShopReply {}

  /**
   * An error.
   *
   * @param unsure whether its status says that the store itself does not know the outcome
   */
  record Refused(boolean unsure) implements ShopReply {}

  /** Neither an error nor a success, because this field is missing or has the wrong type. */
  record Unreadable(String field) implements ShopReply {}

  record Unanswered(boolean timedOut) implements ShopReply {}

  default boolean succeeded() {
    return this instanceof InStock || this instanceof Placed || this instanceof Found;
  }

  default boolean timedOut() {
    return false;
  }

  /** The end of a sentence about a request that did not succeed. */
  default String failure() {
    return switch (this) {
      case Unreadable unreadable ->
          "got an answer without a readable field '" + unreadable.field() + "'";
      case Unanswered _ -> "got no answer";
      default -> "got an error";
    };
  }
}
