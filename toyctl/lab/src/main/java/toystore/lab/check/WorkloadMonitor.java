package toystore.lab.check;

import java.util.concurrent.atomic.LongAdder;

/** The checkers and counters to which the clients of a workload report their observations. */
public final class WorkloadMonitor {
  private final Violations violations = new Violations();
  private final ProductReadChecker products = new ProductReadChecker(violations);
  private final OrderReadChecker orders = new OrderReadChecker(violations);
  private final AcknowledgedOrders ledger = new AcknowledgedOrders(violations);
  private final AcknowledgementTimes acknowledgements = new AcknowledgementTimes();
  private final RequestProblems problems = new RequestProblems();
  private final LongAdder reads = new LongAdder();
  private final LongAdder outOfStock = new LongAdder();
  private final LongAdder unavailable = new LongAdder();
  private final LongAdder unanswered = new LongAdder();

  public Violations violations() {
    return violations;
  }

  public ProductReadChecker products() {
    return products;
  }

  public OrderReadChecker orders() {
    return orders;
  }

  public AcknowledgedOrders ledger() {
    return ledger;
  }

  public AcknowledgementTimes acknowledgements() {
    return acknowledgements;
  }

  /** Returns the requests that failed or took long, with their times. */
  public RequestProblems problems() {
    return problems;
  }

  /** Returns the number of answered reads of products and of orders. */
  public LongAdder reads() {
    return reads;
  }

  /** Returns the number of purchases that were refused because the stock was too small. */
  public LongAdder outOfStock() {
    return outOfStock;
  }

  /** Returns the number of requests that a front end answered with status 503. */
  public LongAdder unavailable() {
    return unavailable;
  }

  /**
   * Returns the number of requests without a response, because of a timeout or a failed connection.
   */
  public LongAdder unanswered() {
    return unanswered;
  }
}
