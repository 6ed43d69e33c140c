package toystore.tests.support.models;

import java.util.Arrays;

/**
 * A simplified model of how the catalog grants holds, and later settles them (the units are sold)
 * or releases them (the units go back on sale). The model has one product, and each hold is for one
 * unit.
 *
 * <p>The tests of the order module use this model to explore all states of the purchase protocol.
 * The tests of the catalog module compare the production code with this model.
 */
public final class ModelCatalog {
  /**
   * The answer to a request for a hold. {@code OVER} means that the hold has already been settled
   * or released.
   */
  public enum Answer {
    GRANTED(0),
    NOT_ENOUGH(1),
    OVER(2);

    private final int code;

    Answer(int code) {
      this.code = code;
    }

    /** Returns the number that represents this constant when a model packs its state into bits. */
    public int code() {
      return code;
    }
  }

  /** The status of a hold. */
  public enum Status {
    NEVER_MADE(0),
    OPEN(1),
    SETTLED(2),
    RELEASED(3);

    private final int code;

    Status(int code) {
      this.code = code;
    }

    /** Returns the number that represents this constant when a model packs its state into bits. */
    public int code() {
      return code;
    }
  }

  private final int stocked;
  private int onHand;
  private int held;
  private int sold;
  private final Status[] holds;

  public ModelCatalog(int stocked, int holds) {
    this.stocked = stocked;
    this.onHand = stocked;
    this.holds = new Status[holds];
    Arrays.fill(this.holds, Status.NEVER_MADE);
  }

  private ModelCatalog(ModelCatalog other) {
    this.stocked = other.stocked;
    this.onHand = other.onHand;
    this.held = other.held;
    this.sold = other.sold;
    this.holds = other.holds.clone();
  }

  public int stocked() {
    return stocked;
  }

  public int onHand() {
    return onHand;
  }

  public int held() {
    return held;
  }

  public int sold() {
    return sold;
  }

  public ModelCatalog copy() {
    return new ModelCatalog(this);
  }

  public Status status(int hold) {
    return holds[hold];
  }

  public Answer hold(int hold) {
    return switch (holds[hold]) {
      case OPEN -> Answer.GRANTED;
      case SETTLED, RELEASED -> Answer.OVER;
      case NEVER_MADE -> {
        if (onHand == 0) {
          yield Answer.NOT_ENOUGH;
        }
        onHand--;
        held++;
        holds[hold] = Status.OPEN;
        yield Answer.GRANTED;
      }
    };
  }

  public void settle(int hold) {
    if (holds[hold] == Status.OPEN) {
      held--;
      sold++;
      holds[hold] = Status.SETTLED;
    }
  }

  public void release(int hold) {
    if (holds[hold] == Status.OPEN) {
      held--;
      onHand++;
      holds[hold] = Status.RELEASED;
    }
  }

  /**
   * Resets a settled or released hold to {@code NEVER_MADE}, so that the catalog could grant it
   * again. This is a deliberate bug. Tests use it to show that their search of the model's states
   * detects the bug.
   */
  public void forget(int hold) {
    if (holds[hold] == Status.SETTLED || holds[hold] == Status.RELEASED) {
      holds[hold] = Status.NEVER_MADE;
    }
  }
}
