package toystore.node.rpc;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.node.overload.Bulkhead;

/**
 * How a call has arrived: alone, or in a batch of reads, all of which share one context. A handler
 * is written for one request, and this class does what differs. Not thread-safe.
 */
public final class CallContext {
  /**
   * The limit that a barrier gets in a batch. Without a leader, a read that needs no barrier is
   * then answered before the front end gives the replica up. This time outlasts most elections.
   */
  public static final Duration SHORT_WAIT = Duration.ofMillis(600);

  /** Waits until this replica has everything that was committed when the wait began. */
  @FunctionalInterface
  public interface Barrier {
    void await(Duration timeout) throws Exception;
  }

  private final boolean batch;
  private final boolean onlyIfCheap;
  private final Supplier<@Nullable X509Certificate> certificate;
  private boolean waited;
  private @Nullable ApiException barrierFailure;
  private Runnable afterReply = () -> {};

  private CallContext(
      boolean batch, boolean onlyIfCheap, Supplier<@Nullable X509Certificate> certificate) {
    this.batch = batch;
    this.onlyIfCheap = onlyIfCheap;
    this.certificate = certificate;
  }

  /**
   * The context of a call that has arrived alone.
   *
   * @param certificate returns what this node has presented on the connection, or null
   */
  public static CallContext alone(
      boolean onlyIfCheap, Supplier<@Nullable X509Certificate> certificate) {
    return new CallContext(false, onlyIfCheap, certificate);
  }

  static CallContext ofBatch() {
    return new CallContext(true, true, () -> null);
  }

  /**
   * Waits for a barrier. In a batch, only the first read that needs one waits, and the later reads
   * share its outcome. They stay linearizable, because each of them had reached the front end
   * before the batch was sent, and so before the barrier began.
   */
  public void await(Barrier barrier, Duration timeout) throws Exception {
    if (!batch) {
      barrier.await(timeout);
      return;
    }
    if (!waited) {
      try {
        barrier.await(SHORT_WAIT);
      } catch (ApiException e) {
        barrierFailure = e;
      }
      waited = true;
    }
    if (barrierFailure != null) {
      throw barrierFailure;
    }
  }

  /**
   * Refuses a read that the caller wants only {@linkplain CallRequest#ifCheap if it is cheap}, if
   * it is not.
   *
   * @param cost estimates the bytes that the read makes this replica read or write
   */
  public void requireCheap(IntSupplier cost) {
    int bytes = onlyIfCheap ? cost.getAsInt() : 0;
    if (bytes > Bulkhead.CHEAP_BYTES) {
      throw tooCostly(bytes);
    }
  }

  static ApiException tooCostly(int bytes) {
    String message = "this read must wait for its turn";
    return new ApiException(
        new ApiProblem(CallRequest.TOO_COSTLY, message, Integer.toString(bytes), null));
  }

  /**
   * Does the work of a single read in its turn. The reads of a batch need none: they are cheap, and
   * a front end has only a few batches in flight.
   */
  public <T> T inTurn(Bulkhead turns, Callable<T> work) throws Exception {
    return batch ? work.call() : turns.run(work);
  }

  /** The certificate that this node has presented to a caller over HTTP, or null. */
  public @Nullable X509Certificate ownCertificate() {
    return certificate.get();
  }

  /** Sets what runs after the reply to a call over HTTP was sent. */
  public void afterReply(Runnable action) {
    afterReply = action;
  }

  /** Runs the action of {@link #afterReply}. */
  public void replied() {
    afterReply.run();
  }
}
