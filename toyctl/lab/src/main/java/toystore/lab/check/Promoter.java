package toystore.lab.check;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.internal.time.Deadline;
import toystore.protocol.api.Price;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.SaleState;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Acts as the seller of a {@link Venue}. It creates the pools and products in the store, opens and
 * closes their sale, and records these steps in a {@link PoolLedger}. The <em>hall</em> is the
 * venue's pool that has the queue and the sale times.
 */
public record Promoter(ToyStore store, PoolLedger ledger) {
  /**
   * A placeholder for the opening time, until {@link #openIn} sets the real time. It is so far in
   * the future that it cannot pass while the sale is being prepared, however long the store pauses.
   * With a nearer time, the sale could already be open when its queue is added. The queue would
   * then get no draw, because the draw happens at the opening.
   */
  private static final Instant FAR_FUTURE = Instant.parse("9000-01-01T00:00:00Z");

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /**
   * Adds the pools and the products, and gives the hall a queue. Checkouts can then enter the
   * queue, but the sale is not open yet.
   */
  public void announce() throws InterruptedException {
    add();
    openAt(FAR_FUTURE);
    addQueue();
  }

  void addQueue() throws InterruptedException {
    Venue venue = ledger.venue();
    send(List.of(ProductChange.set(venue.hall()).withQueue(true).withPace(venue.pace())));
  }

  /**
   * Adds the pools and the products without sale times or a queue, so that they are for sale at
   * once.
   */
  void add() throws InterruptedException {
    Venue venue = ledger.venue();
    List<ProductChange> changes = new ArrayList<>();
    venue
        .pools()
        .forEach((name, pool) ->
            changes.add(ProductChange.addPool(name, pool.quantity()).withLimit(pool.limit())));
    venue
        .tickets()
        .forEach((name, ticket) ->
            changes.add(
                ProductChange.add(name, new Price(100L * ticket.price()), ticket.quantity())
                    .withUses(ticket.poolUses())));
    send(changes);
  }

  /** Prepares a closed sale for another opening, and adds the given number of seats to the hall. */
  void announceAgain(int seats) throws InterruptedException {
    ledger.restocked(seats);
    send(List.of(ProductChange.restock(ledger.venue().hall(), seats)));
    openAt(FAR_FUTURE);
  }

  /** Schedules the sale to open after the given delay, and returns the opening time. */
  public Instant openIn(Duration time) throws InterruptedException {
    Instant opening = Instant.now().plus(time).truncatedTo(ChronoUnit.MILLIS);
    ledger.opensAt(opening.toEpochMilli());
    openAt(opening);
    return opening;
  }

  /** Waits until the feed contains the draw of the latest opening. */
  public void awaitDraw() throws InterruptedException {
    await("has had no draw", () -> ledger.totals().draws() > ledger.period());
  }

  /** Schedules the sale to close after the given delay. */
  public void closeIn(Duration time) throws InterruptedException {
    Instant close = Instant.now().plus(time);
    set(change -> change.closingAt(close));
  }

  /** Waits until the store reports the sale as closed, and then records the close in the ledger. */
  public void awaitClose() throws InterruptedException {

    await(
        "has not closed",
        () -> store.sales().pool(ledger.venue().hall()).state() == SaleState.CLOSED);
    for (String product : ledger.venue().outsideHall()) {
      await(
          "has not closed " + product,
          () -> store.product(product).orElseThrow().state() == SaleState.CLOSED);
    }
    ledger.closed();
  }

  private interface Condition {
    boolean holds() throws InterruptedException;
  }

  private void await(String otherwise, Condition condition) throws InterruptedException {
    Deadline deadline = Deadline.in(CheckoutChecker.TIME_LIMIT);
    while (!condition.holds()) {
      if (deadline.passed()) {
        throw failure(otherwise + " within " + deadline.inWords());
      }
      deadline.pause(POLL_INTERVAL);
    }
  }

  private void openAt(Instant opening) throws InterruptedException {
    set(change -> change.openingAt(opening).withoutClose());
  }

  /**
   * Applies a change of the sale times to the hall, and to each product that does not use the hall.
   */
  private void set(UnaryOperator<ProductChange> times) throws InterruptedException {
    send(
        Stream.concat(Stream.of(ledger.venue().hall()), ledger.venue().outsideHall().stream())
            .map(ProductChange::set)
            .map(times)
            .toList());
  }

  private void send(List<ProductChange> changes) throws InterruptedException {
    try {
      store.change(changes, UUID.randomUUID().toString(), "promoter");
    } catch (StoreException e) {
      throw failure("cannot be changed: " + e.failure());
    }
  }

  private ToyctlException failure(String why) {
    return new ToyctlException(
        ExitCode.VERIFICATION_FAILED,
        "experiment",
        "the sale of " + ledger.venue().hall() + " " + why,
        null);
  }
}
