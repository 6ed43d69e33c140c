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

/** Answers the queries of all features that read pages of the journal. */
public final class JournalReads {
  private final ReadGuard guard;
  private final Journal.View journal;
  private final Duration timeout;

  /** A page of the largest checkouts needs several megabytes. */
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

  /** Passes on the records that H2 has without decoding them, which is most of the work. */
  private Encoded<JournalRecord.Page> storedPage(long from) throws Exception {
    List<byte[]> stored = reads.run(() -> journal.stored(from));
    CborValue page =
        stored.isEmpty() ? page(from) : out -> out.array(1).list(stored, CborWriter::encoded);
    return new Encoded<>(CborWriter.bytes(page));
  }

  /** Any replica answers a query once it has applied all committed entries. */
  public <Q, T> CallHandler<Q, Encoded<Found<T>>> handler(CallHandler<Q, Found<T>> query) {
    return (request, call) -> {
      guard.awaitCurrent(call, timeout);
      return call.inTurn(reads, () -> Encoded.json(query.answer(request, call)));
    };
  }
}
