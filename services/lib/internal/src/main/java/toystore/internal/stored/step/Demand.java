package toystore.internal.stored.step;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.catalog.Article;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.ExchangeLink;
import toystore.internal.stored.checkout.PoolShare;
import toystore.protocol.api.Basket;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;

/**
 * Computes the units that a basket needs of each product and pool, and the reasons why the basket
 * cannot have them. The catalog uses this class to decide holds, and the order leader uses it to
 * plan turns.
 */
public final class Demand {

  /**
   * The most uses of pools in one basket, where a pool counts once for each line that uses it. With
   * more uses, a basket would not fit into a message ({@link ByteBudget}).
   */
  private static final int MAX_USES = 8 * Basket.MAX_LINES;

  /** The number of units that the basket needs of one product or pool. */
  public record Need(Article article, int units) {}

  private final List<Need> needs = new ArrayList<>();
  private final List<PoolShare> shares = new ArrayList<>();
  private final @Nullable CheckoutAnswer problem;
  private long totalCents;

  /** Looks up the products and pools of a basket. No product may occur twice in the basket. */
  public Demand(
      List<Basket.Line> lines, boolean hasCustomer, Function<String, @Nullable Article> stock) {
    Map<String, List<PoolShare.Part>> parts = new LinkedHashMap<>();
    CheckoutAnswer ofProducts = addProducts(lines, hasCustomer, stock, parts);
    this.problem = ofProducts != null ? ofProducts : addPools(parts, hasCustomer, stock);
  }

  private @Nullable CheckoutAnswer addProducts(
      List<Basket.Line> lines,
      boolean hasCustomer,
      Function<String, @Nullable Article> stock,
      Map<String, List<PoolShare.Part>> parts) {
    for (Basket.Line line : lines) {
      Article product = stock.apply(line.name());
      if (product == null || product.retired() || product.saleSetup().pool()) {
        return new CheckoutAnswer.NoProduct(line.name());
      }
      if (product.unitsPerCustomer() > 0 && !hasCustomer) {
        return needsCustomer(product);
      }
      for (PoolUse use : product.saleSetup().uses()) {
        parts
            .computeIfAbsent(use.name(), name -> new ArrayList<>())
            .add(new PoolShare.Part(needs.size(), use.quantity()));
      }
      needs.add(new Need(product, line.quantity()));
      totalCents += product.priceCents() * line.quantity();
    }
    return null;
  }

  private @Nullable CheckoutAnswer addPools(
      Map<String, List<PoolShare.Part>> parts,
      boolean hasCustomer,
      Function<String, @Nullable Article> stock) {
    if (parts.size() > PoolShare.MAX_POOLS) {
      return tooLarge(PoolShare.MAX_POOLS + " pools");
    }
    if (parts.values().stream().mapToInt(List::size).sum() > MAX_USES) {
      return tooLarge(MAX_USES + " pools if each line counts its own");
    }
    for (Map.Entry<String, List<PoolShare.Part>> used : parts.entrySet()) {
      Article pool = stock.apply(used.getKey());
      if (pool == null || pool.retired()) {
        // The catalog refuses to retire a pool while a product on sale uses it. So the pool can be
        // missing or retired here only if the catalog runs on an older copy of its files.
        return new CheckoutAnswer.Barred(Refusal.Reason.CLOSED, used.getKey(), null);
      }
      if (pool.unitsPerCustomer() > 0 && !hasCustomer) {
        return needsCustomer(pool);
      }
      long units = 0;
      for (PoolShare.Part part : used.getValue()) {
        units += (long) needs.get(part.line()).units() * part.each();
      }
      if (units > Integer.MAX_VALUE) {
        return tooLarge(Integer.MAX_VALUE + " units of '" + pool.name() + "'");
      }
      needs.add(new Need(pool, (int) units));
      shares.add(new PoolShare(pool.name(), (int) units, List.copyOf(used.getValue())));
    }
    return null;
  }

  private static CheckoutAnswer needsCustomer(Article article) {
    return new CheckoutAnswer.Failed(ApiException.needsCustomer(article.name()).problem());
  }

  private static CheckoutAnswer tooLarge(String most) {
    return new CheckoutAnswer.Failed(
        new ApiProblem(400, "one request can take at most " + most + "; split it"));
  }

  /**
   * Subtracts from the {@link #needs} the units of the old tickets that the buyer hands in for an
   * exchange. {@link #shares} still returns the basket's full units of each pool.
   */
  Demand less(@Nullable List<Basket.Line> brought) {
    if (brought != null) {
      needs.replaceAll(need ->
          new Need(need.article(), additionalUnits(need.article().name(), need.units(), brought)));
    }
    return this;
  }

  static int additionalUnits(String name, int units, @Nullable List<Basket.Line> brought) {
    return Math.max(0, units - ExchangeLink.unitsOf(name, brought));
  }

  /**
   * Returns the refusal for a basket that is invalid however much stock there is, or null if it is
   * valid. The results of the other methods are meaningful only if this returns null.
   */
  public @Nullable CheckoutAnswer problem() {
    return problem;
  }

  /**
   * Returns one need for each line, followed by one need for each pool in {@link #shares}. Each
   * need gets its own hold.
   */
  public List<Need> needs() {
    return needs;
  }

  /**
   * Returns the units that the basket takes from each pool, in the order in which the lines first
   * use the pools.
   */
  public List<PoolShare> shares() {
    return shares;
  }

  public long totalCents() {
    return totalCents;
  }

  /**
   * Returns the pools that have a queue and from which this basket needs units.
   *
   * <p>In an exchange, the result omits a pool for which the old tickets already supply enough
   * units. But a checkout in that pool's queue waits for its whole basket, which can also contain
   * other products and pools. So the exchange could still overtake that checkout, by taking units
   * of those. The order leader checks for that case; the catalog does not.
   */
  public List<Article> queues() {
    return shares.isEmpty()
        ? List.of()
        : needs.stream()
            .filter(need -> need.units() > 0)
            .map(Need::article)
            .filter(each -> each.saleSetup().queue())
            .toList();
  }

  /**
   * Returns the refusal if a product or pool of the basket is not on sale, or null if all are on
   * sale. If the sale of a product or pool has closed, the refusal contains its name. Otherwise it
   * contains the name of the product or pool whose sale opens last.
   */
  public CheckoutAnswer.@Nullable Barred saleTimeRefusal() {
    CheckoutAnswer.Barred last = null;
    long lastMs = -1;
    for (Need need : needs) {
      SaleSetup setup = need.article().saleSetup();
      if (setup.closed()) {
        return new CheckoutAnswer.Barred(Refusal.Reason.CLOSED, need.article().name(), null);
      }
      if (!setup.opened() && requireNonNull(setup.opensAtMs()) > lastMs) {
        lastMs = requireNonNull(setup.opensAtMs());
        last = new CheckoutAnswer.Barred(Refusal.Reason.NOT_OPEN, need.article().name(), lastMs);
      }
    }
    return last;
  }

  /** Returns the needs that exceed the units on hand. */
  public List<Refusal.Line> shortage() {
    return beyond(Article::onHand);
  }

  /** Returns whether there would be no shortage if all open holds were released. */
  public boolean holdsMayCover() {
    return beyond(article -> article.onHand() + article.held()).isEmpty();
  }

  /**
   * Returns the needs that would exceed a limit for each customer.
   *
   * @param owned returns the units that the customer already has of the product or pool with a
   *     given name
   */
  public List<Refusal.Line> overLimit(ToLongFunction<String> owned) {
    return beyond(article ->
        article.unitsPerCustomer() == 0
            ? Long.MAX_VALUE
            : Math.max(0, article.unitsPerCustomer() - owned.applyAsLong(article.name())));
  }

  /** Returns the needs that exceed the available units. */
  public List<Refusal.Line> beyond(ToLongFunction<Article> available) {
    List<Refusal.Line> lines = new ArrayList<>();
    for (Need need : needs) {
      long units = available.applyAsLong(need.article());
      if (units < need.units()) {
        lines.add(new Refusal.Line(need.article().name(), need.units(), units));
      }
    }
    return lines;
  }

  /**
   * Returns whether the total differs from the expected total, if the request has one.
   *
   * @param orLess whether a lower total is accepted
   */
  public boolean missesTotal(@Nullable Long expectedCents, boolean orLess) {
    return expectedCents != null
        && (orLess ? totalCents > expectedCents : totalCents != expectedCents);
  }
}
