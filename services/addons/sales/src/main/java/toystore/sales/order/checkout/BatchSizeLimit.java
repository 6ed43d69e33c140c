package toystore.sales.order.checkout;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.order.journal.Journal;

/**
 * Chooses the requests of a batch that fit into the leader's size limit. A request of a few bytes
 * can refer to a very large checkout. So the size of a request includes the journal records that
 * each replica must read to decide it. The size of those records is also an upper bound for the
 * size of the answer.
 *
 * <p>The requests that do not fit return to the front end's queue, where they get a larger size
 * estimate.
 */
record BatchSizeLimit(Journal.View journal) {
  /**
   * Returns the positions of the smallest requests that together fit into one {@link ByteBudget}.
   * At least one request is always chosen.
   */
  BitSet admit(List<CheckoutRequest> requests) {
    int[] bytes = requests.stream().mapToInt(r -> requests.size() == 1 ? 0 : bytes(r)).toArray();
    ByteBudget budget = new ByteBudget();
    BitSet admitted = new BitSet();
    IntStream.range(0, bytes.length)
        .boxed()
        .sorted(Comparator.comparingInt(i -> bytes[i]))
        .takeWhile(i -> budget.tryAdd(bytes[i]))
        .forEach(admitted::set);
    return admitted;
  }

  private int bytes(CheckoutRequest request) {
    int bytes = request.bytes();
    if (request instanceof CheckoutRequest.ToCheckout to) {
      bytes = Math.max(bytes, journal.bytesOf(CheckoutIds.number(to.checkout())));
    } else if (request instanceof CheckoutRequest.Cancel cancel) {
      bytes = Math.max(bytes, journal.bytesOfPlacing(cancel.order()));
    } else if (request instanceof CheckoutRequest.Exchange exchange) {
      // The answer to an exchange lists the old order's pools three times, so it can be larger than
      // the record that placed that order. To allow for this, add twice the record's size.
      bytes += 2 * journal.bytesOfPlacing(exchange.order());
    }
    if (request instanceof CheckoutRequest.Keyed keyed) {
      for (long earlier : journal.list(keyed.keyId(), -1, 1)) {
        bytes = Math.max(bytes, journal.bytesOf(earlier));
      }
    }
    return bytes;
  }
}
