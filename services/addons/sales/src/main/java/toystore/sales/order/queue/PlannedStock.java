package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.catalog.Article;
import toystore.internal.stored.step.Demand;
import toystore.protocol.api.Basket;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CustomerUnits;

/**
 * Tracks the stock, and the units that each customer has, while a {@link RoundPlanner} plans a
 * round (one pass over the pools' queues). All quantities are those that will result if the steps
 * planned so far succeed.
 */
final class PlannedStock {

  private record Customer(ToLongFunction<String> logged, Map<String, Long> planned) {}

  private final CheckoutBook book;
  private final Function<String, @Nullable Article> rows;
  private final Map<String, Long> taken = new HashMap<>();
  private final Map<String, Customer> customers = new HashMap<>();

  /**
   * For each product, how much the planned steps change the total quantity that waiting checkouts
   * want.
   */
  private final Map<String, Long> awaited = new HashMap<>();

  PlannedStock(CheckoutBook book, Function<String, @Nullable Article> rows) {
    this.book = book;
    this.rows = rows;
  }

  @Nullable Article row(String name) {
    return rows.apply(name);
  }

  Demand demand(List<Basket.Line> lines, boolean hasCustomer) {
    return new Demand(lines, hasCustomer, rows);
  }

  private long free(Article article) {
    return article.onHand() - taken.getOrDefault(article.name(), 0L);
  }

  List<Refusal.Line> shortage(Demand demand) {
    return demand.beyond(this::free);
  }

  /** Returns the units that would be free if all open holds were released. */
  long atBest(Article article) {
    return free(article) + article.held();
  }

  /** Returns whether the stock would be enough for a basket if all open holds were released. */
  boolean mayFit(Demand demand) {
    return demand.beyond(this::atBest).isEmpty();
  }

  /**
   * Returns whether a request would leave too few units of a product for the checkouts that wait in
   * a queue. {@code need} gives the product, and the units that the request takes from the
   * product's stock. The units that remain must cover the quantity that the waiting checkouts want.
   * If the product's pools could supply only a smaller quantity, covering that smaller quantity is
   * enough.
   */
  boolean leavesTooFew(Demand.Need need, PoolQueue queue) {
    Article product = need.article();
    long left = free(product) - need.units();
    long allowed = Long.MAX_VALUE;
    for (PoolUse use : product.saleSetup().uses()) {
      allowed = Math.min(allowed, atBest(requireNonNull(row(use.name()))) / use.quantity());
    }
    return need.units() > 0
        && left < allowed
        && left < queue.awaited(product.name()) + awaited.getOrDefault(product.name(), 0L);
  }

  List<Refusal.Line> overLimit(Demand demand, @Nullable String customer) {
    return customer == null ? List.of() : demand.overLimit(name -> owned(customer, name));
  }

  boolean waits(String customer, String pool) {
    return owned(customer, CustomerUnits.waitingName(pool)) > 0;
  }

  void take(Demand demand, @Nullable String customer) {
    for (Demand.Need need : demand.needs()) {
      taken.merge(need.article().name(), (long) need.units(), Long::sum);
      if (customer != null) {
        customer(customer).planned().merge(need.article().name(), (long) need.units(), Long::sum);
      }
    }
  }

  /**
   * Records that a customer's basket joins the pool's queue ({@code change} is 1) or leaves it
   * ({@code change} is -1).
   */
  void changeWaiting(String customer, String pool, List<Basket.Line> basket, long change) {
    basket.forEach(line -> awaited.merge(line.name(), change * line.quantity(), Long::sum));
    customer(customer).planned().merge(CustomerUnits.waitingName(pool), change, Long::sum);
  }

  private long owned(String name, String article) {
    Customer customer = customer(name);
    return customer.logged().applyAsLong(article) + customer.planned().getOrDefault(article, 0L);
  }

  private Customer customer(String name) {
    return customers.computeIfAbsent(
        name, _ -> new Customer(new CustomerUnits(book, name).read(), new HashMap<>()));
  }
}
