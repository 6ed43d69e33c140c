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
 * The context in which the handler of a call runs. A call arrives either alone or in a batch of
 * reads, and all reads of a batch share one context. Each handler is written for a single request,
 * and this class hides the differences between the two cases. Not thread-safe.
 */
public final class CallContext {
  /**
   * The timeout of a {@link Barrier} in a batch. If the group has no leader, the barrier fails
   * after this time. The reads of the batch that need no barrier are then still answered before the
   * front end gives up on this replica. Most elections take less than this time.
   */
  public static final Duration SHORT_WAIT = Duration.ofMillis(600);

  /**
   * A read barrier. It waits until this replica has applied all entries that were committed when
   * the wait began, which makes a subsequent read linearizable.
   */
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
   * Returns the context for a call that has arrived alone.
   *
   * @param onlyIfCheap whether the caller wants a costly read to be refused
   * @param certificate returns the certificate that this node has presented on the connection, or
   *     null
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
   * Refuses a costly read that was sent in a batch, or that the caller has marked with {@link
   * CallRequest#ifCheap}. The error contains the estimated cost. The front end then queues the read
   * with its other costly reads, and sends it again later.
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
   * Runs the work of a read. A read that has arrived alone first waits for the bulkhead. The reads
   * of a batch bypass the bulkhead, because they are cheap, and a front end has only a few batches
   * in flight.
   */
  public <T> T runLimited(Bulkhead bulkhead, Callable<T> work) throws Exception {
    return batch ? work.call() : bulkhead.run(work);
  }

  /** The certificate that this node has presented to a caller over HTTP, or null. */
  public @Nullable X509Certificate ownCertificate() {
    return certificate.get();
  }

  /**
   * Sets an action that runs after the reply has been sent. The action runs only for a call over
   * HTTP.
   */
  public void afterReply(Runnable action) {
    afterReply = action;
  }

  /** Runs the action of {@link #afterReply}. */
  public void replied() {
    afterReply.run();
  }
}
