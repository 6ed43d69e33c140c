package toystore.sell.cli.productfile;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import toystore.productfile.ItemSetup;
import toystore.productfile.ProductCsv;
import toystore.productfile.ProductCsv.Item;
import toystore.productfile.ProductCsv.ShopRow;
import toystore.productfile.ProductWarnings;
import toystore.protocol.api.RestockPolicy;
import toystore.sell.cli.productfile.ImportPlan.Mode;
import toystore.sell.cli.productfile.ImportPlan.Quantities;

/** Decides which stock the quantity of a row means. */
final class ImportedQuantities {
  /** The store does not mark a made-up stock. A total that is this close to it counts as one. */
  private static final long NEAR_PLENTY = ShopRow.PLENTY / 100;

  private final Mode mode;
  private final boolean isEventFile;
  private final ProductWarnings warnings;

  /** The meanings that the ignored quantities may have. */
  private final Set<Quantities> offered = EnumSet.noneOf(Quantities.class);

  /** The products of the store for which the file has no real quantity. */
  private final Set<String> uncounted = new HashSet<>();

  /** The products with a made-up stock for which the file has a real quantity. */
  private final Set<String> newlyCounted = new HashSet<>();

  private boolean couldOversell;

  ImportedQuantities(Mode mode, boolean isEventFile, ProductWarnings warnings) {
    this.mode = mode;
    this.isEventFile = isEventFile;
    this.warnings = warnings;
  }

  /** Whether a row belongs to an event, whose author thinks of all places and not of those left. */
  boolean isEvent(@Nullable StoredProduct known) {
    return isEventFile || (known != null && known.hasPlaces());
  }

  /**
   * What another shop sells without limit may have been counted here, so the store's stock stays.
   * If that shop begins to limit a product, the stock that stood for no limit must not stay.
   */
  Item withoutInvented(Item row, ProductCsv.Content file, @Nullable StoredProduct known) {
    ShopRow shopRow = file.shopRows().get(file.lines().get(row.name()));
    if (known == null || shopRow == null) {
      return row;
    }
    if (shopRow.invented().isEmpty()) {
      if (row.restock() != RestockPolicy.AUTO
          && row.quantity() < ShopRow.PLENTY - NEAR_PLENTY
          && Math.abs(known.total() - ShopRow.PLENTY) <= NEAR_PLENTY) {
        newlyCounted.add(row.name());
        boolean refills = !known.changed(row, known.setup(), 0).isFinite(mode.storeRefills());
        warnings.add(
            "the export now limits these, so its figure replaces the stock that stood for no limit",
            row.name(),
            refills ? "still refills itself" : "");
      }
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

  /** Whether a product on sale keeps its stock, whatever its row says. */
  boolean keeps(Item row) {
    return mode.quantities() == Quantities.KEPT && !newlyCounted.contains(row.name());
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
   * Whether keeping the stock ignores an edit, of which this method then warns. An export has the
   * unsold units, and the file of an event has all. Neither is an edit.
   */
  boolean ignores(Item item, StoredProduct known) {
    if (uncounted.contains(item.name())) {
      return false;
    }
    long onHand = known.product().quantity();
    boolean hasSold = finiteSold(item, known) > 0;
    couldOversell |= hasSold && known.hasPlaces() && item.quantity() != onHand + known.reserved();
    if (item.quantity() == onHand + known.reserved()
        || (hasSold && isEvent(known) && item.quantity() == known.total())) {
      return false;
    }
    offered.add(Quantities.UNSOLD);
    if (hasSold || isEvent(known)) {
      offered.add(Quantities.TOTAL);
    }
    String has =
        hasSold && item.quantity() != known.total()
            ? known.total() + " in all, " + known.sold() + " of them sold"
            : onHand + (known.reserved() == 0 ? "" : " and " + known.reserved() + " reserved");
    warnings.add(
        "products on sale keep their stock",
        item.name(),
        "has " + has + ", not the file's " + item.quantity());
    return true;
  }

  /** Reserved and held units may come back, so the quantity of the file includes them. */
  long wantedOnHand(Item item, @Nullable StoredProduct known) {
    if (uncounted.contains(item.name())) {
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
