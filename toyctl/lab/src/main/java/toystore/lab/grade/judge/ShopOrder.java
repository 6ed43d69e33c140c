package toystore.lab.grade.judge;

import java.util.Locale;

/** An order, as a client was promised it or as the store shows it. */
public record ShopOrder(long number, String name, long quantity) {
  /** Some stores change the case of names, so orders are compared in this form. */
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
