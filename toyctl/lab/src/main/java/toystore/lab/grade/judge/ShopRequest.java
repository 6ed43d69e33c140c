package toystore.lab.grade.judge;

/** A request that the grader sends to a store: a product query, a purchase or an order query. */
public sealed interface ShopRequest {
  record ReadProduct(String name) implements ShopRequest {}

  record Buy(String name, long quantity) implements ShopRequest {}

  record ReadOrder(long number) implements ShopRequest {}

  /** Returns a phrase such as "A purchase of 2 Tux", which begins a sentence about this request. */
  default String inWords() {
    return switch (this) {
      case ReadProduct read -> "The query of the product " + read.name();
      case Buy buy -> "A purchase of " + buy.quantity() + " " + buy.name();
      case ReadOrder read -> "The query of order " + read.number();
    };
  }
}
