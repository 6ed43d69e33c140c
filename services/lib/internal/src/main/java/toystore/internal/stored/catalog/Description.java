package toystore.internal.stored.catalog;

import static java.util.Objects.requireNonNullElse;
import static toystore.internal.stored.catalog.CatalogSize.ofText;

import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.http.ApiException;
import toystore.internal.text.ProductName;
import toystore.protocol.api.Added;

/**
 * The descriptive fields of a product or pool: the texts that people read, and the fields that make
 * a pool an evening or a share. None of these fields changes the stock.
 *
 * <p>This record describes either a stored row of the catalog, or a change to a row. In a row, null
 * means the default. In a change, null leaves a field as it is, and an empty text or {@link
 * SetupChange#NO_TIME} removes the field's value.
 *
 * @param group the show to which the product or pool belongs
 * @param startsAtMs the beginning of an evening, in milliseconds since 1970
 * @param partOf the evening of which this pool is a share
 * @param door whether tickets are admitted at this pool
 */
public record Description(
    @Added @Nullable String title,
    @Added @Nullable String group,
    @Added @Nullable Boolean listed,
    @Added @Nullable Long startsAtMs,
    @Added @Nullable String partOf,
    @Added @Nullable Boolean door)
    implements CborRecord {
  public static final Description NONE = new Description(null, null, null, null, null, null);

  public static final int MAX_TITLE = 200;
  public static final int MAX_GROUP = 100;

  private static final int FIXED_BYTES = 120;

  /**
   * Checks a title or a group, and returns the form in which the store keeps it.
   *
   * @throws ApiException with status 400 if it is too long, or has a control character
   */
  public static String checkText(String field, String text, int maxLength) {
    String canonical = ProductName.canonical(text);
    if (canonical.codePointCount(0, canonical.length()) > maxLength
        || canonical.codePoints().anyMatch(ProductName::isUnprintable)) {
      throw ApiException.badRequest(
          field
              + " must have at most "
              + maxLength
              + " characters, and no line break or other control character");
    }
    return canonical;
  }

  /**
   * Returns whether tickets are admitted at this pool. By default, every pool except a share has a
   * door.
   */
  public boolean hasDoor() {
    return requireNonNullElse(door, partOf == null);
  }

  /**
   * Returns whether the seller has explicitly given a door to a pool that is not an evening. This
   * door admits all tickets of the pool; see {@link Door#FOR_ALL}.
   */
  public boolean hasDoorForAll() {
    return Boolean.TRUE.equals(door) && startsAtMs == null;
  }

  /** Returns whether a shop should offer this product. */
  public boolean offered() {
    return requireNonNullElse(listed, true);
  }

  /** Returns whether this change makes a pool a share of an evening. */
  public boolean joinsEvening() {
    return partOf != null && !partOf.isEmpty();
  }

  /** Returns the description that results from applying a change to this description. */
  public Description after(Description change) {
    return new Description(
        changed(title, change.title, ""),
        changed(group, change.group, ""),
        changed(listed, change.listed, true),
        changed(startsAtMs, change.startsAtMs, SetupChange.NO_TIME),
        changed(partOf, change.partOf, ""),
        change.door == null ? door : change.door);
  }

  private static <T> @Nullable T changed(@Nullable T stored, @Nullable T given, T removal) {
    return given == null ? stored : given.equals(removal) ? null : given;
  }

  /** Returns the smallest change that turns this description into the description {@code row}. */
  public Description changeTo(Description row) {
    // Without an explicit value for "door", a pool has a door unless it is a share. So the default
    // changes with partOf, but an explicit value does not. If either description has an explicit
    // value, the change must therefore set "door" whenever hasDoor() or partOf differs. A door for
    // all tickets (hasDoorForAll) always needs an explicit value. So the change must also set
    // "door" if "row" has such a door, and this description has no explicit value.
    boolean setsDoor =
        (door == null && row.hasDoorForAll())
            || ((door != null || row.door != null)
                && (hasDoor() != row.hasDoor() || !Objects.equals(partOf, row.partOf)));
    return new Description(
        difference(title, row.title, ""),
        difference(group, row.group, ""),
        difference(listed, row.listed, true),
        difference(startsAtMs, row.startsAtMs, SetupChange.NO_TIME),
        difference(partOf, row.partOf, ""),
        setsDoor ? row.hasDoor() : null);
  }

  private static <T> @Nullable T difference(@Nullable T from, @Nullable T to, T removal) {
    return Objects.equals(from, to) ? null : requireNonNullElse(to, removal);
  }

  /**
   * Checks that a pool is not both an evening and a share, and that a new share belongs to an
   * existing evening. Call it on the pool's description after {@code change} was applied. Returns
   * the problem as the rest of a sentence that begins with the pool's name, or null if there is
   * none.
   *
   * @param isEvening tests whether a name belongs to an evening that is not retired
   */
  public @Nullable String shareProblem(Description change, Predicate<String> isEvening) {
    if (partOf != null && startsAtMs != null) {
      return "would be an evening and a share of '"
          + partOf
          + "'; a pool has starts_at or part_of, so remove one";
    }
    return partOf != null && change.joinsEvening() && !isEvening.test(partOf)
        ? "cannot be a share of '"
            + partOf
            + "', which is no evening; part_of must name a pool with starts_at"
        : null;
  }

  /** Returns an upper bound of this description's length in JSON and in CBOR. */
  public int bytes() {
    return equals(NONE) ? 0 : FIXED_BYTES + ofText(title) + ofText(group) + ofText(partOf);
  }
}
