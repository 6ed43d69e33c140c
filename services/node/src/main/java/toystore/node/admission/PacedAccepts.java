package toystore.node.admission;

import io.helidon.common.socket.SocketOptions;
import java.lang.management.ManagementFactory;
import java.net.SocketOption;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Accepts new connections slowly while many threads wait for a core, so that the connections that
 * have begun go first. The others wait in the kernel, where they cost nothing. The options of a
 * socket are the only code of ours that Helidon runs on the thread that accepts.
 *
 * <p>While more than 64 threads wait, about 1,000 connections pass in a second.
 */
public record PacedAccepts(SocketOptions options, LongSupplier waitingThreads, LongConsumer pause)
    implements SocketOptions {
  private static final int MANY_THREADS = 64;

  /** However busy the node is, it accepts about 1,000 connections in a second. */
  private static final long PAUSE_NANOS = 800_000;

  public static SocketOptions of(SocketOptions options) {
    VirtualThreadSchedulerMXBean scheduler =
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    return new PacedAccepts(
        options, scheduler::getQueuedVirtualThreadCount, LockSupport::parkNanos);
  }

  @Override
  public void configureSocket(SocketChannel accepted) {
    if (waitingThreads.getAsLong() > MANY_THREADS) {
      pause.accept(PAUSE_NANOS);
    }
    options.configureSocket(accepted);
  }

  @Override
  public Map<SocketOption<?>, Object> socketOptions() {
    return options.socketOptions();
  }

  @Override
  public Duration connectTimeout() {
    return options.connectTimeout();
  }

  @Override
  public Duration readTimeout() {
    return options.readTimeout();
  }

  @Override
  public Optional<Integer> socketReceiveBufferSize() {
    return options.socketReceiveBufferSize();
  }

  @Override
  public Optional<Integer> socketSendBufferSize() {
    return options.socketSendBufferSize();
  }

  @Override
  public boolean socketReuseAddress() {
    return options.socketReuseAddress();
  }

  @Override
  public boolean socketKeepAlive() {
    return options.socketKeepAlive();
  }

  @Override
  public boolean tcpNoDelay() {
    return options.tcpNoDelay();
  }
}
