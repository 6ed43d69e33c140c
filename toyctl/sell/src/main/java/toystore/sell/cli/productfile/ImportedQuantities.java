package toystore.sell.cli.productfile;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.catalog.Unlimited;
import toystore.productfile.ItemSetup;
import toystore.productfile.NameAppearance;
import toystore.productfile.ProductCsv;
import toystore.productfile.ProductCsv.Item;
import toystore.productfile.ProductCsv.ShopRow;
import toystore.productfile.ProductWarnings;
import toystore.protocol.api.RestockPolicy;
import toystore.sell.cli.productfile.ImportPlan.Mode;
import toystore.sell.cli.productfile.ImportPlan.Quantities;

/**
 * Turns the quantities in a product file into the stock that the import should set, and warns of
 * quantities that the import ignores.
 *
 * <p>An <em>event</em> here is a sale with pools or sale times, as opposed to plain goods on a
 * shelf. The <em>exporting shop</em> is the Shopify or WooCommerce shop from which a file was
 * exported.
 */
final class ImportedQuantities {
  private final Mode mode;
  private final boolean isEventFile;
  private final boolean isEventExport;
  private final ProductWarnings warnings;

  /**
   * The quantity modes, such as {@code --set-totals}, to suggest to the user. Each of them would
   * make the import apply quantities of the file that it currently ignores.
   */
  private final Set<Quantities> offered = EnumSet.noneOf(Quantities.class);

  /**
   * The names of the stored products whose quantity in the file is only a placeholder, because the
   * exporting shop does not track their stock.
   */
  private final Set<String> uncounted = new HashSet<>();

  private boolean couldOversell;

  ImportedQuantities(Mode mode, ProductCsv.Content file, ProductWarnings warnings) {
    this.mode = mode;
    this.isEventFile =
        Stream.of("is_pool", "uses", "opens_at", "closes_at").anyMatch(file.columns()::contains);
    this.isEventExport = file.hasColumnsOfEventExport();
    this.warnings = warnings;
  }

  /**
   * Returns whether a row belongs to an event, judging by the file's columns or by the stored
   * product. The author of an event's file usually gives the total number of seats, and not the
   * number that is left.
   */
  boolean isEvent(@Nullable StoredProduct known) {
    return isEventFile || (known != null && known.belongsToEvent());
  }

  /**
   * Returns the file's content with a row of quantity 0 for each product that is on sale in this
   * store but unpublished in the exporting shop, such as a draft. If the file also has a published
   * product with the same name, that product's row is used instead.
   */
  ProductCsv.Content withUnpublished(ProductCsv.Content file, Map<String, StoredProduct> store) {
    if (file.shopRows().values().stream().noneMatch(ShopRow::isWithheld)) {
      return file;
    }
    Map<String, Item> onSale = new HashMap<>();
    store.values().stream()
        .filter(known -> !known.retired() && !known.product().pool())
        .map(StoredProduct::product)
        .forEach(product -> onSale.put(NameAppearance.ignoringCase(product.name()), product));
    List<Item> items = new ArrayList<>(file.items());
    Map<String, Integer> lines = new HashMap<>(file.lines());
    file.shopRows()
        .forEach((line, row) -> {
          Item meant =
              onSale.getOrDefault(
                  NameAppearance.ignoringCase(row.nameWithHandle()),
                  onSale.get(NameAppearance.ignoringCase(row.plainName())));
          if (row.isWithheld() && meant != null && lines.putIfAbsent(meant.name(), line) == null) {
            warnings.add(
                "the export does not publish these, so they count as sold out", meant.name());
            items.add(
                new Item(meant.name(), meant.price(), 0, RestockPolicy.NEVER, null, false, null));
          }
        });
    return new ProductCsv.Content(items, lines, file.columns(), file.warnings(), file.shopRows());
  }

  /**
   * Returns the row with its placeholder values replaced by the stored product's values. If the
   * exporting shop does not track a product's stock, the row has only a placeholder for the
   * quantity, and possibly for the restock rule. This store may know the product's real stock, so a
   * placeholder must not overwrite it.
   */
  Item withoutPlaceholders(Item row, ProductCsv.Content file, @Nullable StoredProduct known) {
    ShopRow shopRow = file.shopRows().get(file.lines().get(row.name()));
    if (known == null || shopRow == null || shopRow.invented().isEmpty()) {
      return row;
    }
    Item now = known.product();
    uncounted.add(row.name());
    boolean keepsRule = shopRow.invented().contains("restock");
    warnings.add(
        "the export sets no limit for these, but they are not new and keep their stock"
            + (keepsRule ? " and their restock rule" : "")
            + "; to sell more, use 'toyctl product restock NAME UNITS'",
        row.name(),
        now.quantity() == 0 ? "is sold out" : "has " + now.quantity());
    RestockPolicy restock = keepsRule ? now.restock() : row.restock();
    return new Item(
        row.name(), row.price(), now.quantity(), restock, row.limit(), row.pool(), row.setup());
  }

  /**
   * Returns the sold units of a stored product. Returns 0 if the product is new, or if it will
   * refill itself after the import and therefore has no meaningful total.
   */
  private long finiteSold(Item row, @Nullable StoredProduct known) {
    return known != null
            && known
                .changed(row, ItemSetup.after(known.product(), row), 0)
                .isFinite(mode.storeRefills())
        ? known.sold()
        : 0;
  }

  /**
   * Returns whether the import ignores a quantity that the user seems to have edited in the file.
   * The caller uses this method when the import keeps the store's stock. For an edited quantity,
   * the method also adds a warning, unless the user has given {@code --keep-quantities}.
   *
   * <p>A quantity counts as unedited if it has a value that an export would write: the free units,
   * with or without the reserved units. For an event, it also counts as unedited if it equals the
   * total including the sold units.
   */
  boolean ignores(Item item, StoredProduct known) {
    long onHand = known.product().quantity();
    boolean isAsExported =
        item.quantity() == onHand + known.reserved()
            || (item.quantity() == onHand && (isEventExport || !isEvent(known)));
    if (isAsExported
        || uncounted.contains(item.name())
        || (Unlimited.is(onHand) && Unlimited.is(item.quantity()))) {
      return false;
    }
    boolean hasSold = finiteSold(item, known) > 0;
    couldOversell |= hasSold && known.belongsToEvent();
    if (hasSold && isEvent(known) && item.quantity() == known.total()) {
      return false;
    }
    if (mode.quantities() == Quantities.IGNORED) {
      return true;
    }
    offered.add(Quantities.UNSOLD);
    if (hasSold || isEvent(known)) {
      offered.add(Quantities.TOTAL);
    }
    String has =
        hasSold && item.quantity() != known.total()
            ? Unlimited.shown(known.total()) + " in all, " + known.sold() + " of them sold"
            : Unlimited.shown(onHand)
                + (known.reserved() == 0 ? "" : " and " + known.reserved() + " reserved");
    warnings.add(
        "products on sale keep their stock",
        item.name(),
        "has " + has + ", not the file's " + Unlimited.shown(item.quantity()));
    return true;
  }

  /**
   * Returns the number of free units that a product should have after the import. This is the
   * file's quantity less the reserved and held units, because those may become free again. With
   * {@code --set-totals}, the sold units are subtracted too.
   */
  long wantedOnHand(Item item, @Nullable StoredProduct known) {
    if (uncounted.contains(item.name()) || Unlimited.is(item.quantity())) {
      return item.quantity();
    }
    long reserved = known == null ? 0 : known.reserved();
    long held = known == null ? 0 : known.held();
    long sold = mode.quantities() == Quantities.TOTAL ? finiteSold(item, known) : 0;
    long wanted = Math.max(0, item.quantity() - reserved - held - sold);
    if (sold > 0 && sold + reserved > item.quantity()) {
      warnings.add(
          "an import cancels nothing, and units that return are on sale again",
          item.name(),
          "has " + (sold + reserved) + " sold or reserved, but the file has " + item.quantity());
    }
    if (mode.quantities() == Quantities.TOTAL
        && known != null
        && known.belongsToEvent()
        && known.sold() > sold) {
      warnings.add(
          "a product that refills itself has no total, so the file's quantity comes on top of its sales; set its restock to never",
          item.name());
    }
    if (held > 0) {
      warnings.add(
          "the file's quantity includes the units of purchases in progress, even if these have just succeeded",
          item.name(),
          "has " + held + " held, so " + wanted + " can be bought");
    }
    if (reserved > item.quantity()) {
      warnings.add(
          "reservations stay valid, and their units are on sale again if they end",
          item.name(),
          "has " + reserved + " reserved, but the file has " + item.quantity());
    } else if (reserved > 0) {
      warnings.add(
          "the file's quantity includes the reserved units",
          item.name(),
          "has " + reserved + " reserved, so " + wanted + " can be bought");
    }
    return wanted;
  }

  /**
   * Returns the number of units to add so that the product has {@code wanted} free units. A
   * negative result means that units must be removed.
   */
  static long missing(StoredProduct known, long wanted) {
    long units = wanted - known.product().quantity();
    return units > 0 ? units + known.shortfall() : units;
  }

  /**
   * Returns the modes that would apply the ignored quantities, as suggestions for the user. It
   * leaves out {@code --set-quantities} if that option could oversell an event.
   */
  List<Quantities> offered() {
    return offered.stream().filter(way -> way != Quantities.UNSOLD || !couldOversell).toList();
  }
}
