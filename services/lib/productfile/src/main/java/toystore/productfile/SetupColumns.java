package toystore.productfile;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupField;
import toystore.productfile.ProductCsv.Item;

/**
 * Reads and writes the columns of a product file for pools, sale times, queues and descriptions.
 */
final class SetupColumns {
  static final String IS_POOL = "is_pool";

  /** The columns of a file with pools or sale times. */
  static final List<String> ALL =
      Stream.concat(
              Stream.of(IS_POOL), SetupField.names(field -> !field.belongsToDescription()).stream())
          .toList();

  /**
   * The additional columns of a file in which products or pools have descriptions, such as a title.
   */
  static final List<String> DESCRIBING = SetupField.names(SetupField::belongsToDescription);

  /**
   * The description columns whose titles often mean something else in files from other systems. By
   * default they are read only if the file has both {@code is_pool} and {@code part_of}, which
   * shows that it is in the store's format.
   */
  static final List<String> OFTEN_FOREIGN = List.of("title", "group", "part_of", "door");

  /**
   * Matches the word "none" after any number of apostrophes. In a text column, the bare word clears
   * the stored text. A leading apostrophe escapes it, so that the text itself can be "none".
   */
  private static final Pattern LIKE_NONE = Pattern.compile("(?i)'*" + SaleTimes.NONE);

  private static final Pattern YES = Pattern.compile("(?i)yes|y|true|1");
  private static final Pattern NO = Pattern.compile("(?i)no|n|false|0");

  private final Supplier<ZoneId> zone;
  final ProductWarnings warnings = new ProductWarnings(5);

  SetupColumns(Supplier<ZoneId> zone) {
    this.zone = zone;
  }

  static boolean isYes(String text) {
    return YES.matcher(text).matches();
  }

  static boolean yesOrNo(String text) {
    if (!isYes(text) && !NO.matcher(text).matches()) {
      throw new IllegalArgumentException("the cell must be yes or no");
    }
    return isYes(text);
  }

  /**
   * Reads the pools, sale times, queue and description of a row. Returns null if the row sets none
   * of them.
   */
  @Nullable SetupChange read(RowCells cells, boolean pool, ToLongFunction<String> paceOf) {
    SetupChange setup =
        SetupField.read(field -> {
          Object value =
              cells.optional(field.toString(), text -> parse(field, text, cells, paceOf));
          if (value == null || field.fits(pool)) {
            return value;
          }
          // The row is a pool and this field is only for products, or the other way round. Accept
          // the field's default value nevertheless, because a spreadsheet user may fill a whole
          // column with "no", "none" or 0.
          if (!value.equals(field.in(ItemSetup.PLAIN))) {
            cells.refuse(
                field.toString(),
                "only a " + (pool ? "product" : "pool") + " has this; leave the cell empty");
          }
          return null;
        });
    return setup.equals(SetupChange.NONE) ? null : setup;
  }

  private Object parse(
      SetupField field, String text, RowCells cells, ToLongFunction<String> paceOf) {
    return switch (field.kind()) {
      case USES -> UsesText.parse(SpreadsheetText.unescape(text));
      case TIME -> time(text, cells, field.toString().replace('_', ' ') + " ");
      case FLAG -> yesOrNo(text);
      case NUMBER -> (int) paceOf.applyAsLong(text);
      case TEXT -> Description.checkText(field.toString(), unescape(text), field.maximum());
    };
  }

  private static String unescape(String cell) {
    if (LIKE_NONE.matcher(cell).matches()) {
      return cell.startsWith("'") ? cell.substring(1) : "";
    }
    return SpreadsheetText.unescape(cell);
  }

  private long time(String text, RowCells cells, String verb) {
    TimeText time = TimeText.parse(text, zone);
    if (time.isLocal()) {
      warnings.add(
          "a time without an offset is taken in the store's zone, " + zone.get(),
          cells.text("name"),
          verb + TimeText.format(time.ms(), zone.get()));
    }
    return time.ms();
  }

  /** Returns an item's cells for the columns in {@link #ALL}. */
  static List<Object> cells(Item item, CsvForm form) {
    SetupChange setup = requireNonNullElse(item.setup(), SetupChange.NONE);
    return Stream.concat(
            Stream.of(item.pool() ? "yes" : "no"),
            Stream.of(SetupField.values())
                .filter(field -> !field.belongsToDescription())
                .map(field -> field.fits(item.pool()) ? cell(field, setup, form) : ""))
        .toList();
  }

  /**
   * Returns an item's cells for the columns in {@link #DESCRIBING}. A field that has its default
   * value gets an empty cell.
   */
  static List<Object> describingCells(Item item, CsvForm form) {
    SetupChange setup = ItemSetup.after(item);
    return Stream.of(SetupField.values())
        .filter(SetupField::belongsToDescription)
        .map(field -> cell(field, setup, form))
        .toList();
  }

  private static Object cell(SetupField field, SetupChange setup, CsvForm form) {
    return switch (field.in(setup)) {
      case null -> "";
      case Boolean flag -> flag ? "yes" : "no";
      case Long timeMs -> requireNonNull(SaleTimes.format(timeMs));
      case Integer number -> number;
      case String text ->
          LIKE_NONE.matcher(text).matches() ? "'" + text : SpreadsheetText.escape(text, form);
      default -> SpreadsheetText.escape(UsesText.format(ItemSetup.uses(setup)), form);
    };
  }
}
