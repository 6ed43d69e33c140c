package toystore.tests.system.interleavings;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Replaces the calls of the JDK that Fray cannot control or cannot repeat. */
public final class JdkStandIns {
  private static final String SELF = JdkStandIns.class.getName();

  /** The replaced methods, in the form that {@code ReplacingLoader} needs. */
  static final Map<String, String> METHODS =
      Map.of(
          "java.lang.Thread$Builder$OfVirtual.start", SELF,
          "java.lang.Thread$Builder$OfVirtual.unstarted", SELF,
          "java.util.concurrent.CompletableFuture.orTimeout", SELF,
          "java.net.ServerSocket.accept", SELF);

  private JdkStandIns() {}

  /** Starts a platform thread, because Fray does not schedule virtual threads. */
  public static Thread start(Thread.Builder.OfVirtual builder, Runnable task) {
    return Thread.ofPlatform().daemon().start(task);
  }

  /** Creates a platform thread, because Fray does not schedule virtual threads. */
  public static Thread unstarted(Thread.Builder.OfVirtual builder, Runnable task) {
    return Thread.ofPlatform().daemon().unstarted(task);
  }

  /** Sets no timeout, because the timer thread of the JDK would outlive the interleaving. */
  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long timeout, TimeUnit unit) {
    return future;
  }

  /** Returns a socket with a hash code that is the same in each process. */
  public static Socket accept(ServerSocket listener) throws IOException {
    return MemorySocket.accept(listener.getLocalPort());
  }
}
