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
 * Sends a batch of writes to the order leader once, for a {@link Forwarder}, which does the
 * retries. Purchases, checkouts, changes of tickets, payouts and call-offs are all sent this way. A
 * subclass implements the call to the leader, and can tune the batching.
 *
 * @param <R> a request
 * @param <A> the leader's answer to one request, which may be an {@link UndecidedAnswer}
 */
public abstract class WriteSender<R, A>
    implements Batcher.Send<DeadlineItem<ProvenWrite<R>>, Attempt<A>> {
  /**
   * Calls the leader, and returns one answer for each request.
   *
   * @param proofs the order proofs of those requests that have a proof, or null if no request has a
   *     proof
   */
  protected abstract List<A> call(
      List<R> requests, @Nullable List<OrderProof> proofs, Deadline deadline) throws IOException;

  /**
   * Returns the id that all attempts of this request share, or null if the request has no such id.
   * The leader remembers its recent refusals under this id. If it refuses a retry and a delayed
   * earlier attempt arrives afterwards, it refuses that attempt too; see {@link Arrivals}.
   */
  protected @Nullable UUID repetitionId(R request) {
    return null;
  }

  /**
   * Returns true if each call carries only one request, and the leader refuses that request by
   * failing the whole call with an error status. Such an error is then the request's final answer.
   */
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
      // The leader rejects a whole batch if one write has a wrong proof or a field that the leader
      // cannot read. Split the batch and send each half separately, so that the bad write does not
      // make the other writes fail.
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
        // The call will keep failing until a node is upgraded or gets a new certificate. That takes
        // longer than a client should wait. So return Refused instead of throwing an IOException,
        // which the Forwarder would retry until the deadline.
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
