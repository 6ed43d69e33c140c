package toystore.node.http;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.PeriodicTask;

/**
 * Detects when a listener of this process no longer listens. If Helidon cannot accept a connection,
 * for example because the process has no free file descriptor, Helidon closes the listener and
 * never reopens it. The process would continue to run, but no client could reach the process.
 */
public final class PortMonitor implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(PortMonitor.class.getName());
  private static final int CONNECT_MS = 1_000;

  /**
   * The number of refused connections in a row after which an address counts as closed. A single
   * refusal can have another cause, such as a change of the firewall.
   */
  private static final int MIN_REFUSALS = 2;

  /** After a refused connection, the interval until the next check is divided by this number. */
  private static final int SOONER = 5;

  private final Map<SocketAddress, Integer> refusals = new HashMap<>();
  private final Duration interval;
  private final Consumer<SocketAddress> onClosed;
  private final PeriodicTask checks = PeriodicTask.interruptible("port-monitor");
  private final Thread thread;

  /**
   * The socket for the next check. It is opened in advance, because the check must also work when
   * the process has run out of file descriptors, which is one cause of a closed listener. Only the
   * monitor's thread uses this field.
   */
  private @Nullable SocketChannel reserve;

  /**
   * Starts a thread that checks the addresses.
   *
   * @param interval the time between two checks
   * @param onClosed called with each address at which nothing listens any more, possibly several
   *     times
   */
  public PortMonitor(
      List<SocketAddress> addresses, Duration interval, Consumer<SocketAddress> onClosed) {
    addresses.forEach(address -> refusals.put(address, 0));
    this.interval = interval;
    this.onClosed = onClosed;
    this.thread = Thread.ofPlatform().daemon().name("port-monitor").start(this::run);
  }

  private void run() {
    try {
      while (true) {
        boolean suspicious = refusals.values().stream().anyMatch(count -> count > 0);
        Thread.sleep(suspicious ? interval.dividedBy(SOONER) : interval);
        checks.run(this::check);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      close(reserve);
    }
  }

  private void check() {
    refusals.replaceAll((address, before) -> refused(address) ? before + 1 : 0);
    refusals.forEach((address, count) -> {
      if (count >= MIN_REFUSALS) {
        onClosed.accept(address);
      }
    });
  }

  private static void close(@Nullable SocketChannel channel) {
    if (channel != null) {
      try {
        channel.close();
      } catch (IOException e) {
        LOG.log(Level.DEBUG, "cannot close the socket for the next check", e);
      }
    }
  }

  /** Whether a connection was refused, which shows that nothing listens at the address. */
  private boolean refused(SocketAddress address) {
    if (address instanceof UnixDomainSocketAddress unix) {
      // For a Unix socket, check only that its file exists. Helidon deletes the file when it closes
      // the listener, and nobody can connect without the file.
      return Files.notExists(unix.getPath());
    }
    try (SocketChannel socket = reserve == null ? SocketChannel.open() : reserve) {
      reserve = null;
      socket.socket().connect(address, CONNECT_MS);
      return false;
    } catch (ConnectException e) {
      return true;
    } catch (IOException e) {
      // The listener might still be open: for example, this process has no free file descriptor, or
      // the listener is overloaded.
      LOG.log(Level.DEBUG, "cannot check whether anything listens at " + address, e);
      return false;
    } finally {
      openReserve();
    }
  }

  private void openReserve() {
    try {
      reserve = SocketChannel.open();
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "no file descriptor is free for the next check", e);
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
