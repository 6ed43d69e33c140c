package toystore.protocol.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Price;
import toystore.protocol.codec.CborRecord;
import toystore.protocol.codec.Coded;

/**
 * Changes of products that a person has requested. The catalog makes either all of them or none. A
 * repeated request with the same id has no further effect.
 *
 * @param user who requested the changes
 */
public record ProductChanges(UUID id, String user, List<Change> changes) {
  public ProductChanges {
    changes = List.copyOf(changes);
  }

  /** What happens to the product. */
  public enum Action implements Coded {
    /** Adds a product, or sells a retired product again. */
    ADD(0),
    /** Changes the price. Purchases in progress keep the old price. */
    PRICE(1),
    /** Adds units to the stock. */
    RESTOCK(2),
    /** Ends the sale of a product. The product stays on record, because orders refer to it. */
    RETIRE(3);

    private final int code;

    Action(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }

    /** The action with this number, or empty if there is none. */
    public static Optional<Action> of(int code) {
      return Coded.of(Action.class, code);
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A change of one product.
   *
   * @param priceCents the new price; 0 if the action does not set a price
   * @param quantity the number of additional units; 0 if the action does not change the stock
   */
  public record Change(Action action, String name, long priceCents, long quantity)
      implements CborRecord {}

  /** The states of the changed products after the changes. */
  public record Changed(List<State> products) {
    public Changed {
      products = List.copyOf(products);
    }
  }

  /** The state of one product, also of a retired one. */
  public record State(String name, Price price, long quantity, long version, boolean retired) {}

  /**
   * A change in the record of all changes.
   *
   * @param number the first change has number 0
   * @param timeMs when the change was made, in milliseconds since 1970
   * @param version the version of the product after the change
   */
  public record Recorded(long number, long timeMs, String user, Change change, long version) {}

  /** The form in which the API lists a recorded change, without what the action does not set. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Listed(
      long number,
      long timeMs,
      String user,
      String action,
      String name,
      @Nullable Price price,
      @Nullable Long quantity,
      long version) {
    public static Listed of(Recorded recorded) {
      Change change = recorded.change();
      Action action = change.action();
      return new Listed(
          recorded.number(),
          recorded.timeMs(),
          recorded.user(),
          action.toString(),
          change.name(),
          action == Action.ADD || action == Action.PRICE ? new Price(change.priceCents()) : null,
          action == Action.ADD || action == Action.RESTOCK ? change.quantity() : null,
          recorded.version());
    }
  }
}
