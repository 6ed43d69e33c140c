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
 * The fields of a {@link SetupChange}, in the order of the columns of a product file. Each constant
 * defines the field's name, its type, and whether products or pools have it. The API, product
 * files, the output of commands and the products' change history all use these definitions.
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

  /**
   * The type of a field. A value is a list of {@link PoolUse} for {@code USES}, a Long for {@code
   * TIME}, a Boolean for {@code FLAG}, an Integer for {@code NUMBER}, and a String for {@code
   * TEXT}.
   */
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
  private final int maximum;

  @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
  private final Function<SetupChange, @Nullable Object> value;

  SetupField(Kind kind, Owner owner, int maximum, Function<SetupChange, @Nullable Object> value) {
    this.kind = kind;
    this.owner = owner;
    this.maximum = maximum;
    this.value = value;
  }

  /**
   * Builds a change from the value of each field. {@code values} returns null for a field that the
   * change does not set.
   */
  @SuppressWarnings("unchecked") // each value has the Java type of its Kind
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

  /** Returns the fields that a change sets, with their values. */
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

  /** Returns the names of the fields that meet a condition. */
  public static List<String> names(Predicate<SetupField> wanted) {
    return Stream.of(values()).filter(wanted).map(SetupField::toString).toList();
  }

  public @Nullable Object in(SetupChange setup) {
    return value.apply(setup);
  }

  public Kind kind() {
    return kind;
  }

  /**
   * Returns the field's upper limit: the largest value of a number, or the largest length of a text
   * or a list.
   */
  public int maximum() {
    return maximum;
  }

  /**
   * Returns whether a pool, or a product, can have this field.
   *
   * @param pool true to ask about pools, false to ask about products
   */
  public boolean fits(boolean pool) {
    return owner != (pool ? Owner.PRODUCT : Owner.POOL);
  }

  /** Returns whether this field belongs to the {@link Description}. */
  public boolean belongsToDescription() {
    return compareTo(TITLE) >= 0;
  }

  /**
   * Returns whether a change of this field can cause one of the {@link SetupRisks}, or can give an
   * evening its default closing time.
   */
  public boolean needsRiskCheck() {
    return switch (this) {
      case USES, LISTED, STARTS_AT, PART_OF, DOOR -> true;
      case OPENS_AT, CLOSES_AT, QUEUE, PACE, TITLE, GROUP -> false;
    };
  }

  /** Returns the name of the field in the API and in product files. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
