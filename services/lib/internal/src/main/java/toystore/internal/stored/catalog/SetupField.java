package toystore.internal.stored.catalog;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.text.ProductName;
import toystore.protocol.api.PoolUse;

/**
 * The fields of a {@link SetupChange}, in the order of a product file's columns. The API, product
 * files, the output of commands and the history take each field's name, kind and owner from here.
 */
public enum SetupField {
  USES(Kind.USES, Owner.PRODUCT, PoolUse.MAX_POOLS, SetupChange::uses),
  OPENS_AT(Kind.TIME, Owner.BOTH, 0, SetupChange::opensAtMs),
  CLOSES_AT(Kind.TIME, Owner.BOTH, 0, SetupChange::closesAtMs),
  QUEUE(Kind.FLAG, Owner.POOL, 0, SetupChange::queue),
  PACE(Kind.NUMBER, Owner.POOL, SetupChange.MAX_PACE, SetupChange::pace),
  TITLE(Kind.TEXT, Owner.BOTH, Description.MAX_TITLE, setup -> setup.described().title()),
  GROUP(Kind.TEXT, Owner.BOTH, Description.MAX_GROUP, setup -> setup.described().group()),
  LISTED(Kind.FLAG, Owner.PRODUCT, 0, setup -> setup.described().listed()),
  STARTS_AT(Kind.TIME, Owner.POOL, 0, setup -> setup.described().startsAtMs()),
  PART_OF(Kind.TEXT, Owner.POOL, ProductName.MAX_LENGTH, setup -> setup.described().partOf()),
  DOOR(Kind.FLAG, Owner.POOL, 0, setup -> setup.described().door());

  /** The values are a list of {@link PoolUse}, a Long, a Boolean, an Integer, and a String. */
  public enum Kind {
    USES,
    TIME,
    FLAG,
    NUMBER,
    TEXT
  }

  private enum Owner {
    PRODUCT,
    POOL,
    BOTH
  }

  private final Kind kind;
  private final Owner owner;
  private final int most;

  @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
  private final Function<SetupChange, @Nullable Object> value;

  SetupField(Kind kind, Owner owner, int most, Function<SetupChange, @Nullable Object> value) {
    this.kind = kind;
    this.owner = owner;
    this.most = most;
    this.value = value;
  }

  /** Builds a change from the value of each field, which is null if the change leaves it alone. */
  @SuppressWarnings("unchecked") // see Kind
  public static SetupChange read(Function<SetupField, @Nullable Object> values) {
    return new SetupChange(
        (List<PoolUse>) values.apply(USES),
        (Long) values.apply(OPENS_AT),
        (Long) values.apply(CLOSES_AT),
        (Boolean) values.apply(QUEUE),
        (Integer) values.apply(PACE),
        new Description(
            (String) values.apply(TITLE),
            (String) values.apply(GROUP),
            (Boolean) values.apply(LISTED),
            (Long) values.apply(STARTS_AT),
            (String) values.apply(PART_OF),
            (Boolean) values.apply(DOOR)));
  }

  /** The fields that a change sets, with their values. */
  public static Map<SetupField, Object> givenIn(SetupChange setup) {
    Map<SetupField, Object> given = new EnumMap<>(SetupField.class);
    for (SetupField field : values()) {
      Object set = field.in(setup);
      if (set != null) {
        given.put(field, set);
      }
    }
    return given;
  }

  /** The names of the fields that meet a condition. */
  public static List<String> names(Predicate<SetupField> wanted) {
    return Stream.of(values()).filter(wanted).map(SetupField::toString).toList();
  }

  public @Nullable Object in(SetupChange setup) {
    return value.apply(setup);
  }

  public Kind kind() {
    return kind;
  }

  /** The largest number, length of a text, or length of a list. */
  public int most() {
    return most;
  }

  /** Whether a pool has this field, or else whether a product has it. */
  public boolean fits(boolean pool) {
    return owner != (pool ? Owner.PRODUCT : Owner.POOL);
  }

  /** Whether this field belongs to the {@link Description}. */
  public boolean describes() {
    return compareTo(TITLE) >= 0;
  }

  /** Whether a new value can bring one of the {@link SetupRisks}, or a default close. */
  public boolean isJudged() {
    return switch (this) {
      case USES, LISTED, STARTS_AT, PART_OF, DOOR -> true;
      case OPENS_AT, CLOSES_AT, QUEUE, PACE, TITLE, GROUP -> false;
    };
  }

  /** The name in the API and in product files. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
