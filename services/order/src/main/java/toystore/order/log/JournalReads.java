package toystore.order.log;

import java.time.Duration;
import java.util.List;
import toystore.internal.call.Encoded;
import toystore.internal.call.OrderCalls;
import toystore.internal.codec.CborValue;
import toystore.internal.codec.CborWriter;
import toystore.internal.message.Found;
import toystore.internal.stored.journal.JournalRecord;
import toystore.node.http.NodeRoutes;
import toystore.node.overload.Bulkhead;
import toystore.node.rpc.CallHandler;
import toystore.order.journal.Journal;
import toystore.replica.ReadGuard;
import toystore.replica.Replica;

/**
 * Serves pages of the journal, and runs the features' queries that read journal records. All these
 * reads share one limit on concurrency.
 */
public final class JournalReads {
  private final ReadGuard guard;
  private final Journal.View journal;
  private final Duration timeout;

  /**
   * Allows only two reads at a time, because a page of the largest checkouts needs several
   * megabytes of memory.
   */
  private final Bulkhead reads = new Bulkhead(2, "reads of checkouts");

  public JournalReads(Replica<OrderLog> replica, Duration timeout) {
    this.guard = replica.readGuard();
    this.journal = replica.state().journal();
    this.timeout = timeout;
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(OrderCalls.JOURNAL, records -> page(records.from()))
        .serve(OrderCalls.STORED_JOURNAL, records -> storedPage(records.from()));
  }

  private JournalRecord.Page page(long from) throws Exception {
    return reads.run(() -> new JournalRecord.Page(journal.page(from, journal.count())));
  }

  /**
   * Returns a page of records by copying their encoded bytes from H2. This avoids decoding the
   * records, which would be most of the work. If H2 does not have the record {@code from} yet, this
   * method falls back to {@link #page}, which also reads the records in memory.
   */
  private Encoded<JournalRecord.Page> storedPage(long from) throws Exception {
    List<byte[]> stored = reads.run(() -> journal.stored(from));
    CborValue page =
        stored.isEmpty() ? page(from) : out -> out.array(1).list(stored, CborWriter::encoded);
    return new Encoded<>(CborWriter.bytes(page));
  }

  /**
   * Wraps a feature's query so that any replica can answer it. The handler waits until this replica
   * has applied all committed entries, and then runs the query within the concurrency limit.
   */
  public <Q, T> CallHandler<Q, Encoded<Found<T>>> handler(CallHandler<Q, Found<T>> query) {
    return (request, call) -> {
      guard.awaitCurrent(call, timeout);
      return call.runLimited(reads, () -> Encoded.json(query.answer(request, call)));
    };
  }
}
