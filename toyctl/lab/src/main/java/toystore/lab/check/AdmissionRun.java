package toystore.lab.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import toystore.protocol.api.Ticket;

/**
 * Simulates the admission to the hall of a {@link Venue} after its sale. Several scanners
 * concurrently scan all tickets, including the cancelled tickets.
 *
 * <p>The simulation includes fraud. Every tenth valid ticket has a stolen code: the code is
 * replaced, and both the old and the new code are scanned. Every third ticket has a copy, which
 * another scanner scans at the same time.
 */
public final class AdmissionRun implements AutoCloseable {
  public static final int SCANNERS = 4;

  private record Guest(long order, ExpectedOrder.Scan scan) {}

  private final TicketLedger ledger;
  private final Violations violations;
  private final TicketChecker check;
  private final List<Guest> guests = new ArrayList<>();
  private int validTickets;

  /**
   * Connects to the store. The sale must have ended, and the ledger must have received all events
   * of the sale.
   */
  public AdmissionRun(List<String> frontEnds, TicketLedger ledger, Violations violations)
      throws InterruptedException {
    this.ledger = ledger;
    this.violations = violations;
    this.check = new TicketChecker(frontEnds, ledger, violations);
  }

  /** Reads the tickets and replaces the stolen codes. Returns the total number of planned scans. */
  public int prepare(long seed) throws InterruptedException {
    List<Ticket> tickets = new ArrayList<>(check.readAll());
    Collections.shuffle(tickets, new Random(seed));
    for (int i = 0; i < tickets.size(); i++) {
      Ticket ticket = tickets.get(i);
      if (ticket.state() == Ticket.State.VALID && validTickets++ % 10 == 0) {
        guests.add(guest(ticket));
        var _ = check.send(i, ticket.orderNumber(), new ExpectedOrder.Replace(ticket.unit()), null);
      }
      guests.addAll(Collections.nCopies(i % 3 == 0 ? 2 : 1, guest(ticket)));
    }
    return guests.size();
  }

  private Guest guest(Ticket ticket) {
    int code = check.replacements(ticket.orderNumber(), ticket.unit());
    return new Guest(
        ticket.orderNumber(),
        new ExpectedOrder.Scan(ticket.unit(), code, ledger.venue().hall(), false));
  }

  /**
   * Divides the planned scans into {@code parts} batches, and starts the batch with the zero-based
   * index {@code part}. Waits for the previous batch first. Returns when a quarter of the batch is
   * done, while the scanners continue.
   */
  public void startBatch(int part, int parts) throws InterruptedException {
    check.clients().awaitShoppers();
    Queue<Guest> line =
        new ConcurrentLinkedQueue<>(
            guests.subList(guests.size() * part / parts, guests.size() * (part + 1) / parts));
    CountDownLatch underWay = new CountDownLatch(line.size() / 4);
    for (int i = 0; i < SCANNERS; i++) {
      int scanner = i;
      check
          .clients()
          .start(_ -> {
            for (Guest guest = line.poll(); guest != null; guest = line.poll()) {
              var _ = check.send(scanner, guest.order(), guest.scan(), null);
              underWay.countDown();
            }
          });
    }
    // A timeout is ignored here, because a scanner that gets no answer reports a violation itself.
    var _ = underWay.await(CheckoutChecker.TIME_LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  /**
   * Waits for the scanners, and checks that there are as many admissions as valid tickets. The
   * {@link TicketLedger} already detects each invalid admission, such as the second admission of
   * one ticket. Equal numbers therefore mean that every valid ticket was admitted.
   */
  public TicketLedger.Totals finish() throws InterruptedException {
    TicketLedger.Totals totals = check.finish();
    if (totals.admitted() != validTickets) {
      violations.add(validTickets + " valid tickets had " + totals.admitted() + " admissions");
    }
    return totals;
  }

  @Override
  public void close() {
    check.close();
  }
}
