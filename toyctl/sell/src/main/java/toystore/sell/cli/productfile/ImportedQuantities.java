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

/** Decides which stock the quantity of a row means. */
final class ImportedQuantities {
  private final Mode mode;
  private final boolean isEventFile;
  private final boolean isEventExport;
  private final ProductWarnings warnings;

  /** The meanings that the ignored quantities may have. */
  private final Set<Quantities> offered = EnumSet.noneOf(Quantities.class);

  /** The products of the store for which the file has no real quantity. */
  private final Set<String> uncounted = new HashSet<>();

  private boolean couldOversell;

  ImportedQuantities(Mode mode, ProductCsv.Content file, ProductWarnings warnings) {
    this.mode = mode;
    this.isEventFile =
        Stream.of("is_pool", "uses", "opens_at", "closes_at").anyMatch(file.columns()::contains);
    this.isEventExport = file.hasColumnsOfEventExport();
    this.warnings = warnings;
  }

  /** Whether a row belongs to an event, whose author thinks of all places and not of those left. */
  boolean isEvent(@Nullable StoredProduct known) {
    return isEventFile || (known != null && known.hasPlaces());
  }

  /**
   * Adds a row without units for each product on sale that the exporting shop does not publish,
   * such as a draft. A published namesake in the file has the first claim to a name.
   */
  ProductCsv.Content withWithheld(ProductCsv.Content file, Map<String, StoredProduct> store) {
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
   * What another shop sells without limit may have been counted here, so the store's stock stays.
   */
  Item withoutInvented(Item row, ProductCsv.Content file, @Nullable StoredProduct known) {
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

  /** The sold units of a product whose total counts, or else 0. */
  private long finiteSold(Item row, @Nullable StoredProduct known) {
    return known != null
            && known
                .changed(row, ItemSetup.after(known.product(), row), 0)
                .isFinite(mode.storeRefills())
        ? known.sold()
        : 0;
  }

  /**
   * Whether keeping the stock ignores an edit, of which this method warns unless the user has asked
   * for it. An export has the free units, with or without the reserved ones, and the file of an
   * event has all. Neither is an edit.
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
    couldOversell |= hasSold && known.hasPlaces();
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

  /** Reserved and held units may come back, so the quantity of the file includes them. */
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
        && known.hasPlaces()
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

  /** The units to add, or to remove if the number is negative. */
  static long missing(StoredProduct known, long wanted) {
    long units = wanted - known.product().quantity();
    return units > 0 ? units + known.shortfall() : units;
  }

  /** The modes that would set the ignored quantities, except one that would oversell an event. */
  List<Quantities> offered() {
    return offered.stream().filter(way -> way != Quantities.UNSOLD || !couldOversell).toList();
  }
}
