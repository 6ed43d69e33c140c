package toystore.node.overload;

import io.helidon.common.socket.SocketOptions;
import java.lang.management.ManagementFactory;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Slows down the accepting of new connections while many virtual threads wait for a core, so that
 * the established connections are served first. The new connections wait in the kernel's backlog,
 * where they cost the node nothing.
 *
 * <p>While more than 64 threads wait, about 1,000 connections are accepted per second.
 */
public record PacedAccepts(LongSupplier waitingThreads, LongConsumer pause)
    implements Consumer<SocketChannel> {
  private static final int MANY_THREADS = 64;

  /**
   * The pause for each new connection while many threads wait. However busy the node is, it thus
   * still accepts about 1,000 connections per second.
   */
  private static final long PAUSE_NANOS = 800_000;

  public static SocketOptions of(SocketOptions options) {
    VirtualThreadSchedulerMXBean scheduler =
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    return new AcceptHook(
        options, new PacedAccepts(scheduler::getQueuedVirtualThreadCount, LockSupport::parkNanos));
  }

  @Override
  public void accept(SocketChannel accepted) {
    if (waitingThreads.getAsLong() > MANY_THREADS) {
      pause.accept(PAUSE_NANOS);
    }
  }
}
