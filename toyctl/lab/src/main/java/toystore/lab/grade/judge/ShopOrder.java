package toystore.lab.grade.judge;

import java.util.Locale;

/**
 * An order, either as the store acknowledged it to a client, or as the store later returns or
 * stores it.
 */
public record ShopOrder(long number, String name, long quantity) {
  /**
   * Returns this order with its product name trimmed and in lower case. Orders are compared in this
   * form, because some stores change the case of names.
   */
  ShopOrder comparable() {
    return new ShopOrder(number, name.strip().toLowerCase(Locale.ROOT), quantity);
  }

  String content() {
    return name + ", " + quantity;
  }

  String inWords() {
    return "Order " + number + " (" + content() + ")";
  }
}
