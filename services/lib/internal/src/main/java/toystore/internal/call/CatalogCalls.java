package toystore.internal.call;

import static toystore.db.log.tls.PeerRole.FRONTEND;
import static toystore.db.log.tls.PeerRole.ORDER;
import static toystore.internal.call.Call.Option.BATCHED;
import static toystore.internal.call.Call.Option.LEADER_ONLY;
import static toystore.internal.call.Encoding.encodedJson;
import static toystore.internal.call.Encoding.json;
import static toystore.internal.http.InputLimits.DEFAULT_LIMIT;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.Call.Nothing;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.Data;
import toystore.internal.http.InputLimits;
import toystore.internal.http.SetupRisk;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.CacheLeaseMessages;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.HoldStatus;
import toystore.internal.message.PoolChanges;
import toystore.internal.message.ProductPageRequest;
import toystore.internal.message.ProductReadRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.step.BasketHold;
import toystore.protocol.api.Pool;
import toystore.protocol.api.Product;

/** The calls that a catalog replica answers. */
public final class CatalogCalls {
  /** Asks for the product or pool with this name. */
  public record Name(String name) {}

  /**
   * Asks for a page of products or pools. The fields after {@code limit} are the filters of the
   * public API.
   *
   * @param after the name of the last row before the page, or null for the first page
   */
  public record Listing(
      @Nullable String after,
      @IfAbsent(ApiPaths.PRODUCT_PAGE) int limit,
      @Nullable String search,
      @Nullable String pool,
      @Nullable String group,
      @Nullable String dated,
      @Nullable String startsFrom,
      @Nullable String startsBefore) {
    public Listing {
      after = after == null ? null : InputLimits.checkName(after);
      InputLimits.checkLimit(limit, ApiPaths.PRODUCT_PAGE);
    }
  }

  /**
   * Asks for a page of the products' change history, beginning after the change number {@code
   * after}.
   */
  public record ChangesAfter(@IfAbsent(-1) long after, @IfAbsent(DEFAULT_LIMIT) int limit) {
    public ChangesAfter {
      InputLimits.checkLimit(limit, ApiPaths.PRODUCT_PAGE);
    }
  }

  /**
   * Asks for the products and pools that were edited since the caller's previous request. Both
   * fields come from the {@link CatalogEdits.Mark} in the previous answer.
   *
   * @param process the id of the catalog process that gave that answer
   * @param after the number of edits that this process had counted then
   */
  public record EditsAfter(@Nullable UUID process, @IfAbsent(-1) long after) {}

  public record HoldId(UUID id) {}

  public record FenceIndex(long index) {}

  /**
   * Asks the catalog leader to hold units for purchases, and reports the outcomes of earlier holds
   * to it.
   */
  public static final Call<Hold.Batch, Hold.Answers> HOLDS =
      Call.message("/holds", Hold.Batch.class, Hold.Answers.class, ORDER, LEADER_ONLY);

  /**
   * Sends the catalog leader the stock changes of new journal records, and asks it to hold units
   * for baskets.
   */
  public static final Call<BasketHold.Batch, BasketHold.Answers> BASKET_HOLDS =
      Call.message(
          "/basket-holds", BasketHold.Batch.class, BasketHold.Answers.class, ORDER, LEADER_ONLY);

  public static final Call<PoolChanges.Since, PoolChanges.Page> POOL_CHANGES =
      Call.message(
          "/pool-changes", PoolChanges.Since.class, PoolChanges.Page.class, ORDER, LEADER_ONLY);

  /** Asks the catalog leader to change products and pools. */
  public static final Call<ProductChanges, ProductChanges.Changed> EDIT =
      Call.message(
          "/pool-edits", ProductChanges.class, ProductChanges.Changed.class, FRONTEND, LEADER_ONLY);

  /** Asks the catalog leader for the products that a front end has not found in its cache. */
  public static final Call<ProductReadRequest, ProductReadRequest.Answers> PRODUCT_READS =
      Call.message(
          "/product-reads",
          ProductReadRequest.class,
          ProductReadRequest.Answers.class,
          FRONTEND,
          LEADER_ONLY);

  /** Asks the catalog leader for a page of products with their versions. */
  public static final Call<ProductPageRequest, ProductReadRequest.Answers> PRODUCT_VERSIONS =
      Call.message(
          "/product-pages",
          ProductPageRequest.class,
          ProductReadRequest.Answers.class,
          FRONTEND,
          LEADER_ONLY);

  public static final Call<CacheLeaseMessages.Renewal, CacheLeaseMessages.Grant> RENEW_LEASE =
      Call.message(
          "/lease",
          CacheLeaseMessages.Renewal.class,
          CacheLeaseMessages.Grant.class,
          FRONTEND,
          LEADER_ONLY);

  /**
   * Gives the lease on a front end's cache back to the catalog leader. A front end makes this call
   * when it stops.
   */
  public static final Call<CacheLeaseMessages.Return, CacheLeaseMessages.Return> RETURN_LEASE =
      Call.message(
          "/lease-return",
          CacheLeaseMessages.Return.class,
          CacheLeaseMessages.Return.class,
          FRONTEND,
          LEADER_ONLY);

  public static final Call<Name, Encoded<Data<ShortProduct>>> PRODUCT =
      Call.get("/products/{name}", Name.class, encodedJson(), LEADER_ONLY);

  public static final Call<Name, Encoded<Data<Product>>> FULL_PRODUCT =
      Call.get("/full/products/{name}", Name.class, encodedJson(), LEADER_ONLY, BATCHED);

  public static final Call<Name, Encoded<Data<Pool>>> POOL =
      Call.get("/pools/{name}", Name.class, encodedJson(), LEADER_ONLY, BATCHED);

  public static final Call<Listing, Encoded<Data<List<ShortProduct>>>> PRODUCTS =
      Call.get("/products", Listing.class, encodedJson(), LEADER_ONLY);

  public static final Call<Listing, Encoded<Data<List<Product>>>> FULL_PRODUCTS =
      Call.get("/full/products", Listing.class, encodedJson(), LEADER_ONLY);

  public static final Call<Listing, Encoded<Data<List<Pool>>>> POOLS =
      Call.get("/pools", Listing.class, encodedJson(), LEADER_ONLY);

  /**
   * Asks the catalog leader for the products and pools that have a risky sale setup, such as a
   * setup that could oversell. The catalog keeps these setups, but would refuse them if they were
   * entered anew. The length of the list is limited.
   */
  public static final Call<Nothing, Encoded<Data<List<SetupRisk>>>> SETUP_RISKS =
      Call.get("/setup-risks", Nothing.class, encodedJson(), LEADER_ONLY);

  public static final Call<ChangesAfter, Encoded<Data<List<ProductChanges.Listed>>>>
      PRODUCT_CHANGES =
          Call.get("/product-changes", ChangesAfter.class, encodedJson(), LEADER_ONLY);

  /**
   * Asks the catalog leader for the milliseconds until the next sale opens, so that a front end can
   * schedule a rehearsal. The answer is 0 if no sale opens soon, or if the store is busy selling.
   */
  public static final Call<Nothing, Long> NEXT_OPENING =
      Call.get("/next-opening", json(Long.class), LEADER_ONLY);

  /** Like {@link #NEXT_OPENING}, but returns the time even while the store is busy selling. */
  public static final Call<Nothing, Long> NEXT_OPENING_AT_ANY_LOAD =
      NEXT_OPENING.at("/next-opening?load=any");

  /**
   * Asks the catalog leader up to which order number it has subtracted all orders from its stock.
   * Only the orders below that number may be archived.
   */
  public static final Call<Nothing, Long> ACCOUNTED_ORDERS =
      Call.get("/accounted-orders", json(Long.class), LEADER_ONLY).onlyFor(ORDER);

  public static final Call<HoldId, HoldStatus> HOLD_STATUS =
      Call.get("/holds/{id}", HoldId.class, json(HoldStatus.class), LEADER_ONLY);

  /**
   * Asks the catalog leader for all quantities of all products, so that the stock can be verified.
   */
  public static final Call<Nothing, Stock.Report> STOCK =
      Call.get("/stock", json(Stock.Report.class), LEADER_ONLY);

  public static final Call<EditsAfter, CatalogEdits> EDITS =
      Call.get("/edits", EditsAfter.class, json(CatalogEdits.class), LEADER_ONLY);

  /**
   * Asks the catalog leader how many edits of products and pools it has counted. The caller accepts
   * a slightly stale answer, so the leader skips the read barrier that would confirm its
   * leadership.
   */
  public static final Call<Nothing, CatalogEdits.Mark> UNCONFIRMED_EDIT_MARK =
      Call.get("/edits?glance", json(CatalogEdits.Mark.class), LEADER_ONLY);

  /**
   * Asks the catalog leader to commit a fence: an entry of the Raft log at which the replicas are
   * compared.
   */
  public static final Call<Nothing, Stock.Fence> FENCE =
      Call.post("/fence", Nothing.class, json(Stock.Fence.class), LEADER_ONLY);

  /**
   * Asks a replica for the stock that it recorded when it applied a fence. If the replica has not
   * applied the fence yet, it does not wait, but answers with status 404.
   */
  public static final Call<FenceIndex, Stock.Fenced> FENCED_STOCK =
      Call.get("/fenced-stock", FenceIndex.class, json(Stock.Fenced.class));

  private CatalogCalls() {}
}
