package toystore.catalog.state;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.ProductRow;
import toystore.catalog.times.Setups;
import toystore.internal.codec.CborDecoder;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RecordCodec;
import toystore.internal.http.ApiProblem;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.step.BasketHold;
import toystore.productfile.ProductCsv;
import toystore.protocol.api.Added;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.RestockPolicy;

/**
 * The commands of the catalog's Raft log. The leader that proposes a command puts the times and
 * prices into it, so that all replicas apply the same values.
 *
 * <p>Old log entries may contain names that are not normalized, or different names that look the
 * same. So the state machine matches names only exactly. A new leader normalizes the old names with
 * one {@code Rename}. It refuses a new name that looks like an existing name before it proposes the
 * change.
 */
public sealed interface CatalogCommand extends CborRecord {
  /**
   * Returns the time at which the leader proposed the command, in milliseconds since 1970. This is
   * the leader's estimate of the Raft log's own clock ({@link toystore.replica.LogClock}).
   */
  long timeMs();

  /**
   * Imports one part of a new store's initial products. The parts are imported in reverse order, so
   * the part with position 0 completes the import. Has no effect if an earlier import is complete.
   *
   * @param total the number of products in all parts together
   * @param position the listing position of the first product of this part
   * @param recordsRefills whether to add an entry to the change history for each product that
   *     refills automatically. The entry shows that the seller's product file chose the refills, so
   *     that the catalog does not turn them off as a default of an old release. Only the part that
   *     completes the import sets this flag
   */
  @CborTag(9)
  record Import(
      long timeMs, int total, int position, List<Line> lines, @Added boolean recordsRefills)
      implements CatalogCommand {
    public Import {
      lines = List.copyOf(lines);
    }

    /** Reads the command with which older versions imported all products at once. */
    private static Import readWhole(CborReader in) throws IOException {
      return in.array(2, i -> whole(i.number(), i.records(Line.class)));
    }

    /** An import of all products with one command. */
    static Import whole(long timeMs, List<Line> lines) {
      return new Import(timeMs, lines.size(), 0, lines, false);
    }
  }

  /**
   * One product or pool of an import.
   *
   * @param restock the restock policy. Null means that the product refills automatically, because
   *     old log entries lack this field and that was the default then
   * @param terms the sale setup, or null if the product has none
   */
  record Line(
      String name,
      long priceCents,
      long quantity,
      @Added @Nullable RestockPolicy restock,
      @Added @Nullable Long limit,
      @Added @Nullable SaleSetup terms)
      implements CborRecord {

    /** The row of a newly imported product, of which nothing was sold yet. */
    ProductRow firstRow(int position) {
      return ProductRow.added(name, position, priceCents, quantity)
          .withRules(restock, limit)
          .withSetup(requireNonNullElse(terms, SaleSetup.NONE));
    }

    /**
     * Converts an item of a product file to a line. Whether its sale is upcoming, open or closed is
     * decided by the wall-clock time {@code wallMs}.
     */
    public static Line of(ProductCsv.Item item, long wallMs) {
      SaleSetup terms = Setups.first(item.pool(), item.setup(), wallMs);
      return new Line(
          item.name(),
          item.price().cents(),
          item.quantity(),
          requireNonNullElse(item.restock(), RestockPolicy.NEVER),
          item.limit(),
          terms.equals(SaleSetup.NONE) ? null : terms);
    }
  }

  /**
   * Normalizes the names of all products ({@link toystore.internal.text.ProductName}). Older
   * releases stored names that are not normalized, and their log entries refer to products by these
   * names. So the renaming is a command of its own, which all replicas apply at the same position
   * in the Raft log.
   */
  @CborTag(11)
  record Rename(long timeMs) implements CatalogCommand {}

  /**
   * Ends earlier holds as the order leader has reported, and then makes new holds. An earlier hold
   * is either settled (sold) or released.
   *
   * @param ordersBelow before this command, the stock counts all orders with numbers below this
   *     value as sold; 0 if the leader does not know, and in logs of older versions
   */
  @CborTag(7)
  record Change(long timeMs, List<Hold> holds, Hold.Outcomes outcomes, long ordersBelow)
      implements CatalogCommand {
    public Change {
      holds = List.copyOf(holds);
    }

    /** Reads a command that an older version of the store wrote, without order numbers. */
    private static Change readWithoutNumbers(CborReader in) throws IOException {
      return in.array(
          3, i -> new Change(i.number(), i.records(Hold.class), i.record(Hold.Outcomes.class), 0));
    }

    /** Reads a command that an older version of the store wrote, without order ids. */
    private static Change readWithoutOrders(CborReader in) throws IOException {
      return in.array(
          3,
          i ->
              new Change(
                  i.number(),
                  i.list(
                      hold -> hold.array(3, h -> new Hold(h.id(), h.text(), h.intNumber(), null))),
                  i.record(Hold.Outcomes.class),
                  0));
    }
  }

  /**
   * Counts the units of these orders as sold, unless they already count as sold. If the hold of an
   * order is still open, this command settles the hold. A catalog that was restored from an older
   * copy may not know the hold. Then the units are taken from the stock on hand.
   *
   * @param ordersBelow after this command, the stock counts all orders with numbers below this
   *     value as sold
   */
  @CborTag(8)
  record Account(long timeMs, List<OrdersSince.Sale> sales, long ordersBelow)
      implements CatalogCommand {
    public Account {
      sales = List.copyOf(sales);
    }
  }

  /**
   * Applies the stock changes ({@code moves}) of the next journal records, releases holds, and
   * holds baskets, in this order.
   */
  @CborTag(14)
  record Baskets(long timeMs, StockMove.Page moves, List<UUID> released, List<BasketHold> holds)
      implements CatalogCommand {}

  /**
   * Lowers the number of journal records that the stock reflects to {@code records}. The leader
   * proposes this if the journal has become shorter, because the files of the order replicas were
   * replaced by an older copy.
   */
  @CborTag(15)
  record Rewind(long timeMs, long records) implements CatalogCommand {}

  /**
   * Opens and closes the sales of the products and pools whose opening or closing time has passed.
   * Their versions do not change.
   *
   * @param wallMs the time of the leader's wall clock
   * @param limit the largest number of rows to change
   */
  @CborTag(16)
  record Advance(long timeMs, long wallMs, int limit) implements CatalogCommand {}

  /**
   * Changes products as a person has requested ({@link ProductChanges}).
   *
   * @param id the id of the request; a repeated request has no further effect
   * @param ownKey whether the request is recorded under an id that is derived from both {@code id}
   *     and {@code user}, so that other users can use the same idempotency key
   * @param wallMs the time of the leader's wall clock if a change sets a sale setup, otherwise null
   * @param safeDefaults whether omitted fields get the defaults of {@link
   *     FeatureLevel#SAFE_DEFAULTS}; false in entries from before that level. The leader does not
   *     fill these defaults into the changes, because a retry is recognized only if its changes
   *     equal the recorded ones
   * @param mayOversell the names of the products and pools for which the user accepts a risk of
   *     overselling, or null
   * @param judged whether the rules of {@link FeatureLevel#SAFE_RESCUES} apply: the resulting sale
   *     setups are checked for {@link toystore.internal.stored.catalog.SetupRisks}, and new pools
   *     get the defaults of that level
   */
  @CborTag(13)
  record Edit(
      long timeMs,
      UUID id,
      String user,
      List<ProductChanges.Change> changes,
      @Added boolean ownKey,
      @Added @Nullable Long wallMs,
      @Added boolean safeDefaults,
      @Added @Nullable List<String> mayOversell,
      @Added boolean judged)
      implements CatalogCommand {

    public Edit {
      changes = List.copyOf(changes);
    }
  }

  /**
   * Restocks products that are out of stock.
   *
   * @param wanted how many units of each restocked product are on hand after the command
   * @param limit the largest number of products to restock, so that one log entry does not change
   *     too many products
   * @param skipsHeld whether products with open holds are skipped
   * @param skipsReserved whether products with reserved units are skipped; true only from feature
   *     level 8 on
   */
  @CborTag(10)
  record Restock(
      long timeMs, long wanted, int limit, @Added boolean skipsHeld, @Added boolean skipsReserved)
      implements CatalogCommand {
    public Restock(long timeMs, long wanted, int limit) {
      this(timeMs, wanted, limit, false, false);
    }

    /** The restock that a leader proposes at this feature level. */
    public static Restock atLevel(int level, long timeMs, long wanted, int limit) {
      return new Restock(timeMs, wanted, limit, true, level >= FeatureLevel.SAFE_RESCUES);
    }

    /**
     * Returns whether this command would refill the given sold-out product, and not skip it for its
     * held or reserved units.
     */
    public boolean refills(ProductRow product) {
      return (!skipsHeld || product.held() == 0)
          && (!skipsReserved || product.reservedUnits() == 0);
    }

    /** Reads a restock in the format of older versions, which always restocked all products. */
    private static Restock readWithoutLimit(CborReader in) throws IOException {
      return in.array(2, i -> new Restock(i.number(), i.number(), Integer.MAX_VALUE));
    }
  }

  /**
   * Turns automatic refills off for some products.
   *
   * @param places the listing positions of these products
   */
  @CborTag(17)
  record EndRefills(long timeMs, List<Integer> places) implements CatalogCommand {}

  /**
   * Deletes the ended holds that were requested before {@code beforeMs}, which is called the
   * <em>prune horizon</em>. After this command, every hold that was requested before that time
   * counts as ended, unless it is still open.
   */
  @CborTag(4)
  record Prune(long timeMs, long beforeMs) implements CatalogCommand {}

  /**
   * Makes every replica keep a copy of its stock at the log index of this command, so that the
   * replicas can be compared. Changes no stock.
   */
  @CborTag(5)
  record Fence(long timeMs) implements CatalogCommand {}

  /**
   * Records whether front ends may have cache leases. A catalog that becomes leader need not wait
   * for leases to expire if its predecessor has ended all of them.
   *
   * @param endedInTerm the term of the leader that has ended all leases and grants no more, or 0 if
   *     front ends may have leases again. If the command's log entry has a different term, the
   *     leases do not count as ended, because another leader may have granted leases in between
   */
  @CborTag(12)
  record Leases(long timeMs, long endedInTerm) implements CatalogCommand {
    /** The value of {@code endedInTerm} if front ends may have leases. */
    static final long POSSIBLE = 0;

    /** Returns the command that records that front ends may have leases again. */
    public static Leases possible(long timeMs) {
      return new Leases(timeMs, POSSIBLE);
    }
  }

  /**
   * Records how long a cache lease can last, and so how long the next leader must wait for the
   * leases to expire.
   *
   * @param term the term of the proposing leader, which has already waited until the leases of
   *     earlier leaders expired. If the command's log entry has a different term, the command has
   *     no effect, because another leader may have granted longer leases in between
   */
  @CborTag(19)
  record LeaseLength(long timeMs, long term, long lengthMs) implements CatalogCommand {}

  /**
   * The result of a command.
   *
   * @param answers one answer for each requested hold, in order
   * @param unknown the holds that were reported as sold but that the catalog had never made. An
   *     {@link Account} still counts the units of their orders as sold; any other command does not
   * @param visible the new state of each product that changed visibly or that an answer describes.
   *     The catalog must let all readers see these states before it sends the answers
   * @param refusal why an {@link Edit} changed nothing, or null
   * @param reason the value of the API's field {@code error.reason} for this refusal, or null
   * @param baskets one answer for each basket, in order
   * @param edited the products and pools that an {@link Edit} has changed
   */
  record Result(
      List<Hold.Answer> answers,
      Set<UUID> unknown,
      Map<String, ProductRow> visible,
      @Nullable ApiProblem refusal,
      Refusal.@Nullable Reason reason,
      List<BasketHold.Answer> baskets,
      List<ChangedProduct> edited) {
    static final Result EMPTY = new Result(List.of(), Map.of());

    public Result {
      answers = List.copyOf(answers);
      unknown = Set.copyOf(unknown);
      visible = Map.copyOf(visible);
    }

    Result(List<Hold.Answer> answers, Map<String, ProductRow> visible) {
      this(answers, Set.of(), visible);
    }

    Result(List<Hold.Answer> answers, Set<UUID> unknown, Map<String, ProductRow> visible) {
      this(answers, unknown, visible, null, null, List.of(), List.of());
    }

    static Result ofBaskets(List<BasketHold.Answer> baskets, Map<String, ProductRow> visible) {
      return new Result(List.of(), Set.of(), visible, null, null, baskets, List.of());
    }

    static Result ofEdit(List<ChangedProduct> edited, Map<String, ProductRow> visible) {
      return new Result(List.of(), Set.of(), visible, null, null, List.of(), edited);
    }

    static Result refused(ApiProblem problem, Refusal.@Nullable Reason reason) {
      return new Result(List.of(), Set.of(), Map.of(), problem, reason, List.of(), List.of());
    }
  }

  /** One byte for the kind of command, then CBOR. */
  default byte[] encode() {
    return CborWriter.bytes(RecordCodec.tag(getClass()), this);
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if only a newer version knows this command; the replica must
   *     then stop
   * @throws UncheckedIOException if the bytes are damaged, or have a value in a field that only a
   *     newer version knows; the replica must stop as well
   */
  static CatalogCommand decode(byte[] bytes) {
    CborDecoder<? extends CatalogCommand> reading =
        switch (bytes[0]) {
          case 1 -> Import::readWhole;
          case 2 -> Change::readWithoutOrders;
          case 3 -> Restock::readWithoutLimit;
          case 6 -> Change::readWithoutNumbers;
          default -> RecordCodec.decoder(CatalogCommand.class, bytes[0]);
        };
    if (reading == null) {
      throw new IllegalArgumentException("unknown catalog command " + bytes[0]);
    }
    try {
      return CborReader.read(bytes, 1, reading);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "a catalog command in the log cannot be decoded: " + e.getMessage(), e);
    }
  }
}
