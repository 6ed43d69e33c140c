package toystore.sales.order.ticket;

import java.util.function.Function;
import toystore.internal.stored.catalog.Door;

/** Knows where people are admitted. */
@FunctionalInterface
public interface Doors {
  /** The door of each pool as the catalog has last described it. An unknown pool admits all. */
  Function<String, Door> current() throws InterruptedException;
}
