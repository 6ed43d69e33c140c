package toystore.node.limit;

import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import toystore.node.failure.OverloadedException;

/**
 * Limits the number of expensive requests that run at once. Without this limit, many expensive
 * requests could exhaust the memory of the node or the connections to its H2 file. Further requests
 * wait, and are refused after 500 ms. Do not send responses inside a bulkhead, because a slow
 * client would then delay other requests.
 */
public final class Bulkhead {
  /**
   * The maximum wait of a request, in milliseconds. This wait is shorter than the time after which
   * a front end tries the next replica.
   */
  private static final long MAX_WAIT_MS = 500;

  private final String requests;
  private final Semaphore permits;

  /**
   * Creates a bulkhead.
   *
   * @param maxConcurrent the maximum number of requests that run at once
   * @param requests the plural noun for these requests in error messages, such as "listings"
   */
  public Bulkhead(int maxConcurrent, String requests) {
    this.requests = requests;
    this.permits = new Semaphore(maxConcurrent, true);
  }

  /**
   * Runs a request as soon as the limit allows.
   *
   * @throws OverloadedException if the limit does not allow the request within 500 ms
   */
  public <T> T run(Callable<T> request) throws Exception {
    if (!permits.tryAcquire(MAX_WAIT_MS, TimeUnit.MILLISECONDS)) {
      throw new OverloadedException("too many " + requests + " at a time");
    }
    try {
      return request.call();
    } finally {
      permits.release();
    }
  }
}
