package toystore.frontend.leader;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import toystore.protocol.message.NodeReply;
import toystore.protocol.message.OrderProof;

/**
 * A request, and its proof if it has one. The proof travels with each attempt, because the store
 * may be restored between two attempts.
 */
public record ProvenWrite<R>(R request, @Nullable OrderProof proof) {
  /** Makes one attempt for each element of an input. */
  public interface Attempts<I, A> {
    List<Attempt<A>> of(I input) throws IOException;
  }

  /**
   * Makes one attempt at each write of a batch. The leader executes nothing of a message with a
   * wrong proof. Each write with a proof then travels alone, so that it stops no other.
   *
   * @param plain sends requests without proofs
   * @param proven sends requests with the proofs that some of them have
   * @param answers reads a successful reply to {@code proven}
   */
  public static <R, A> List<Attempt<A>> send(
      List<ProvenWrite<R>> batch,
      Attempts<List<R>, A> plain,
      BiFunction<List<R>, List<OrderProof>, NodeReply> proven,
      Attempts<NodeReply, A> answers)
      throws IOException {
    List<R> requests = batch.stream().map(ProvenWrite::request).toList();
    List<OrderProof> proofs =
        batch.stream().map(ProvenWrite::proof).filter(Objects::nonNull).toList();
    if (proofs.isEmpty()) {
      return plain.of(requests);
    }
    NodeReply reply = proven.apply(requests, proofs);
    if (reply.ok()) {
      return answers.of(reply);
    }
    if (reply.status() != 409 && !NodeErrors.isNotUpgraded(reply)) {
      throw new IOException("the order leader answered " + reply.status());
    }
    if (batch.size() == 1) {
      return List.of(
          reply.status() == 409
              ? new Attempt.Rejected<>(NodeErrors.ofMessage(reply))
              : new Attempt.Refused<>(NodeErrors.ofMessage(reply).problem()));
    }
    List<R> others =
        batch.stream().filter(each -> each.proof == null).map(ProvenWrite::request).toList();
    Iterator<Attempt<A>> ofOthers =
        (others.isEmpty() ? List.<Attempt<A>>of() : plain.of(others)).iterator();
    List<Attempt<A>> attempts = new ArrayList<>(batch.size());
    for (ProvenWrite<R> each : batch) {
      attempts.add(
          each.proof == null
              ? ofOthers.next()
              : send(List.of(each), plain, proven, answers).getFirst());
    }
    return attempts;
  }
}
