package toystore.tests.support.polling;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** Runs a blocking call in another thread, so that the test can continue meanwhile. */
public final class Background {
  private Background() {}

  /** Starts the call in a virtual thread. The future gets its result, or whatever it throws. */
  public static <T> CompletableFuture<T> call(Callable<T> work) {
    CompletableFuture<T> done = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            done.complete(work.call());
          } catch (Throwable e) {
            done.completeExceptionally(e);
          }
        });
    return done;
  }
}
