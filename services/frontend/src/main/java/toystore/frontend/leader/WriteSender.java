package toystore.frontend.leader;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.RefusedCallException;
import toystore.internal.http.ApiException;
import toystore.internal.id.OrderProof;
import toystore.internal.message.purchase.UndecidedAnswer;
import toystore.internal.time.Deadline;
import toystore.node.rpc.Arrivals;
import toystore.node.rpc.Batcher;
import toystore.node.rpc.DeadlineItem;

/**
 * Makes one attempt at each write of a batch, for a {@link Forwarder}. Purchases, checkouts,
 * changes of tickets, payouts and call-offs all take this way to the order leader. A subclass names
 * its call, and can choose how its batches form.
 *
 * @param <R> a request
 * @param <A> the leader's answer to one request, which may be an {@link UndecidedAnswer}
 */
public abstract class WriteSender<R, A>
    implements Batcher.Send<DeadlineItem<ProvenWrite<R>>, Attempt<A>> {
  /**
   * Calls the leader, and returns one answer for each request.
   *
   * @param proofs the proofs that some of the requests have, or null if none has one
   */
  protected abstract List<A> call(
      List<R> requests, @Nullable List<OrderProof> proofs, Deadline deadline) throws IOException;

  /** The id under which the leader remembers a refusal of this request ({@link Arrivals}). */
  protected @Nullable UUID repetitionId(R request) {
    return null;
  }

  /** Whether a call has only one request, and the leader refuses it with an error status. */
  protected boolean refusesWithStatus() {
    return false;
  }

  @Override
  public List<Attempt<A>> send(List<DeadlineItem<ProvenWrite<R>>> batch) throws IOException {
    return Arrivals.of(batch, write -> repetitionId(write.request()))
        .sendWith(() -> attempt(DeadlineItem.items(batch), DeadlineItem.latest(batch)));
  }

  private List<Attempt<A>> attempt(List<ProvenWrite<R>> writes, Deadline deadline)
      throws IOException {
    List<R> requests = writes.stream().map(ProvenWrite::request).toList();
    List<OrderProof> proofs =
        writes.stream().map(ProvenWrite::proof).filter(Objects::nonNull).toList();
    try {
      return call(requests, proofs.isEmpty() ? null : proofs, deadline).stream()
          .map(this::attemptOf)
          .toList();
    } catch (RefusedCallException e) {
      // A leader executes nothing of a batch with a wrong proof, or with a field that it does not
      // know. Each half of the batch then travels alone, so that such a write stops no other.
      boolean wrongProof = e.status() == 409 && !proofs.isEmpty();
      if (writes.size() > 1 && (wrongProof || e.isUnreadable())) {
        int half = writes.size() / 2;
        return Stream.concat(
                attempt(writes.subList(0, half), deadline).stream(),
                attempt(writes.subList(half, writes.size()), deadline).stream())
            .toList();
      }
      ApiException error = e.forClient();
      if (wrongProof || (refusesWithStatus() && e.isVerdict())) {
        return List.of(new Attempt.Rejected<>(error));
      }
      if (error.status() == 503) {
        // An upgrade or a new certificate takes longer than a client should wait.
        return Collections.nCopies(writes.size(), new Attempt.Refused<>(error.problem().message()));
      }

      throw new IOException("the order leader answered " + e.status(), e);
    }
  }

  private Attempt<A> attemptOf(A answer) {
    return answer instanceof UndecidedAnswer undecided
        ? new Attempt.Undecided<>(undecided.why())
        : new Attempt.Decided<>(answer);
  }
}
