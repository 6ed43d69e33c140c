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
      Stream.concat(Stream.of(IS_POOL), SetupField.names(field -> !field.describes()).stream())
          .toList();

  /** The further columns of a file with descriptions. */
  static final List<String> DESCRIBING = SetupField.names(SetupField::describes);

  /** Other files have such columns too, so only one with is_pool and part_of means ours. */
  static final List<String> OFTEN_FOREIGN = List.of("title", "group", "part_of", "door");

  /** The word none removes a text. An apostrophe before it makes it a text. */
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

  /** The setup of a row, or null if it has none. */
  @Nullable SetupChange read(RowCells cells, boolean pool, ToLongFunction<String> paceOf) {
    SetupChange setup =
        SetupField.read(field -> {
          Object value =
              cells.optional(field.toString(), text -> parse(field, text, cells, paceOf));
          if (value == null || field.fits(pool)) {
            return value;
          }
          // A spreadsheet may fill a whole column with no, none or 0.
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
      case TEXT -> Description.checkText(field.toString(), unescape(text), field.most());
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

  /** The cells for {@link #ALL}. */
  static List<Object> cells(Item item, CsvForm form) {
    SetupChange setup = requireNonNullElse(item.setup(), SetupChange.NONE);
    return Stream.concat(
            Stream.of(item.pool() ? "yes" : "no"),
            Stream.of(SetupField.values())
                .filter(field -> !field.describes())
                .map(field -> field.fits(item.pool()) ? cell(field, setup, form) : ""))
        .toList();
  }

  /** The cells for {@link #DESCRIBING}. They are empty for a default. */
  static List<Object> describingCells(Item item, CsvForm form) {
    SetupChange setup = ItemSetup.after(item);
    return Stream.of(SetupField.values())
        .filter(SetupField::describes)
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
