package toystore.catalog.hold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.catalog.product.ProductRow;
import toystore.internal.id.Uuids;
import toystore.internal.stored.catalog.Hold;
import toystore.tests.support.models.ModelCatalog;

class HoldRulesTest {
  private static final int HOLDS = 3;
  private static final int DEPTH = 5;

  private static UUID id(int hold) {
    return new UUID(0x7000, hold + 1);
  }

  private static Hold one(int hold) {
    return new Hold(id(hold), "Tux", 1, null);
  }

  /**
   * The exploration of the purchase protocol uses {@link ModelCatalog}. This test shows that the
   * production rules give the same answers as that model.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  @DisplayName("Every sequence of steps ends as in the model")
  void everySequenceOfStepsMatchesTheModel(int stock) {
    int sequences = compareAll(new MapInventory(stock), new ModelCatalog(stock, HOLDS), DEPTH);

    assertThat(sequences).isEqualTo((int) Math.pow(3 * HOLDS, DEPTH));
  }

  private static int compareAll(MapInventory inventory, ModelCatalog model, int depth) {
    assertSame(inventory, model);
    if (depth == 0) {
      return 1;
    }
    int sequences = 0;
    for (int hold = 0; hold < HOLDS; hold++) {
      for (int step = 0; step < 3; step++) {
        MapInventory nextInventory = new MapInventory(inventory);
        ModelCatalog nextModel = model.copy();
        switch (step) {
          case 0 ->
              assertThat(kind(HoldRules.hold(nextInventory, one(hold), 1_000)))
                  .isEqualTo(nextModel.hold(hold));
          case 1 -> {
            HoldRules.settle(nextInventory, id(hold));
            nextModel.settle(hold);
          }
          default -> {
            HoldRules.release(nextInventory, id(hold));
            nextModel.release(hold);
          }
        }
        sequences += compareAll(nextInventory, nextModel, depth - 1);
      }
    }
    return sequences;
  }

  private static void assertSame(MapInventory inventory, ModelCatalog model) {
    ProductRow tux = inventory.tux();
    boolean same =
        tux.stocked() == model.stocked()
            && tux.onHand() == model.onHand()
            && tux.held() == model.held()
            && tux.sold() == model.sold();
    for (int hold = 0; hold < HOLDS; hold++) {
      same &= status(inventory, id(hold)) == model.status(hold);
    }
    if (!same) {
      throw new AssertionError("the rules and the model differ; the rules have " + tux);
    }
  }

  private static ModelCatalog.Status status(MapInventory inventory, UUID hold) {
    if (inventory.open.containsKey(hold)) {
      return ModelCatalog.Status.OPEN;
    }
    Boolean settled = inventory.ended.get(hold);
    if (settled == null) {
      return ModelCatalog.Status.NEVER_MADE;
    }
    return settled ? ModelCatalog.Status.SETTLED : ModelCatalog.Status.RELEASED;
  }

  private static ModelCatalog.Answer kind(Hold.Answer answer) {
    return switch (answer) {
      case Hold.NeedsCustomer _, Hold.NeedsBasket _ ->
          throw new AssertionError("the product has no limit");
      case Hold.Granted granted -> ModelCatalog.Answer.GRANTED;
      case Hold.InsufficientStock notEnough -> ModelCatalog.Answer.NOT_ENOUGH;
      case Hold.AlreadyEnded ended -> ModelCatalog.Answer.OVER;
      case Hold.NoSuchProduct unknown -> throw new AssertionError("Tux is a product");
    };
  }

  @Test
  @DisplayName("A repeated hold gets its first answer again, whatever happened to the product")
  void repeatsTheFirstAnswer() {
    MapInventory inventory = new MapInventory(10);
    Hold.Answer first = HoldRules.hold(inventory, one(0), 1_000);
    HoldRules.hold(inventory, one(1), 1_000);
    HoldRules.release(inventory, id(1));

    assertThat(first).isEqualTo(new Hold.Granted(1599, 2));
    assertThat(HoldRules.hold(inventory, one(0), 9_000)).isEqualTo(first);
    assertThat(inventory.tux().held()).isEqualTo(1);
  }

  @Test
  @DisplayName("A hold from before the prune horizon is not granted again")
  void doesNotGrantAHoldBeforeTheHorizon() {
    MapInventory inventory = new MapInventory(10);
    UUID old = Uuids.smallestAt(5_000);
    UUID young = Uuids.smallestAt(5_001);
    Hold.Answer open = HoldRules.hold(inventory, new Hold(young, "Tux", 1, null), 5_001);
    HoldRules.hold(inventory, new Hold(old, "Tux", 1, null), 5_000);
    HoldRules.settle(inventory, old);
    inventory.ended.remove(old);
    inventory.prunedBeforeMs = 5_001;

    assertThat(HoldRules.hold(inventory, new Hold(old, "Tux", 1, null), 9_000))
        .isEqualTo(new Hold.AlreadyEnded());
    assertThat(HoldRules.hold(inventory, new Hold(young, "Tux", 1, null), 9_000)).isEqualTo(open);
    inventory.prunedBeforeMs = 5_002;
    assertThat(HoldRules.hold(inventory, new Hold(young, "Tux", 1, null), 9_000))
        .as("an open hold is kept however old it is")
        .isEqualTo(open);
    assertThat(inventory.tux().held()).isEqualTo(1);
    assertThat(inventory.tux().sold()).isEqualTo(1);
  }

  @Test
  @DisplayName("A hold that asks for too much is answered with the quantity that is left")
  void reportsHowManyAreLeft() {
    MapInventory inventory = new MapInventory(10);
    HoldRules.hold(inventory, new Hold(id(0), "Tux", 4, null), 1_000);

    assertThat(HoldRules.hold(inventory, new Hold(id(1), "Tux", 7, null), 1_000))
        .as("the open hold could cover the shortage")
        .isEqualTo(new Hold.InsufficientStock(6, true));
    assertThat(HoldRules.hold(inventory, new Hold(id(1), "Tux", 11, null), 1_000))
        .isEqualTo(new Hold.InsufficientStock(6, false));
    assertThat(HoldRules.hold(inventory, new Hold(id(1), "Tux", 6, null), 1_000))
        .isInstanceOf(Hold.Granted.class);
  }

  @Test
  @DisplayName("A hold of an unknown product is refused, and the answer gives this reason")
  void reportsAnUnknownProduct() {
    assertThat(HoldRules.hold(new MapInventory(1), new Hold(id(0), "tux", 1, null), 1_000))
        .isEqualTo(new Hold.NoSuchProduct());
  }

  @Test
  @DisplayName("The version increases with each change that clients can see, and only then")
  void theVersionCountsVisibleChanges() {
    MapInventory inventory = new MapInventory(10);
    HoldRules.hold(inventory, one(0), 1_000);
    HoldRules.hold(inventory, one(1), 1_000);
    assertThat(inventory.tux().version()).isEqualTo(3);
    HoldRules.settle(inventory, id(0));
    assertThat(inventory.tux().version())
        .as("clients cannot see whether stock is held or sold")
        .isEqualTo(3);
    HoldRules.release(inventory, id(1));
    assertThat(inventory.tux().version()).isEqualTo(4);
    assertThat(inventory.visibleChanges).isEqualTo(3);
  }

  @Test
  @DisplayName("A product whose quantities do not add up cannot be created")
  void rejectsARowThatDoesNotAddUp() {
    assertThatIllegalStateException()
        .isThrownBy(
            () -> new ProductRow("Tux", 0, 1599, 10, 5, 4, 2, 1, null, null, null, null, null));
    assertThatIllegalStateException()
        .isThrownBy(
            () -> new ProductRow("Tux", 0, 1599, 10, 11, -1, 0, 1, null, null, null, null, null));
    assertThatIllegalStateException().isThrownBy(() -> new MapInventory(1).tux().hold(2));
    assertThatIllegalStateException().isThrownBy(() -> new MapInventory(1).tux().settle(1));
  }
}
