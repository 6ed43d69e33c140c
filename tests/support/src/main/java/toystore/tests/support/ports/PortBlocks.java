package toystore.tests.support.ports;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Assigns blocks of adjacent ports to tests. A block belongs to the thread that got it, because
 * test classes that run at the same time run on different threads.
 *
 * <p>A thread never gets a block that belongs to another thread, even if all ports of this block
 * are free. The other test might be about to start a server, or might have stopped a server that it
 * will start again.
 */
final class PortBlocks {
  private final int firstPort;
  private final int size;
  private final int count;
  private final int perThread;

  /**
   * For each thread, the first port of each of its blocks. The least recently used block comes
   * first.
   */
  private final Map<Thread, Deque<Integer>> owned = new HashMap<>();

  /**
   * Creates consecutive blocks that begin at {@code firstPort}.
   *
   * @param size the number of ports in a block
   * @param count the number of blocks
   * @param perThread the number of different blocks that a thread gets before it reuses its own
   *     blocks
   */
  PortBlocks(int firstPort, int size, int count, int perThread) {
    this.firstPort = firstPort;
    this.size = size;
    this.count = count;
    this.perThread = perThread;
  }

  /**
   * Returns the first port of a block whose ports are all free. A thread that owns fewer than
   * {@code perThread} blocks gets a new block, if one is available. Otherwise the thread gets the
   * least recently used of its own free blocks. If all its own blocks are in use, it gets an
   * additional block.
   */
  synchronized int next() {
    owned.keySet().removeIf(thread -> !thread.isAlive());
    Deque<Integer> mine = owned.computeIfAbsent(Thread.currentThread(), _ -> new ArrayDeque<>());
    List<Integer> candidates = new ArrayList<>(mine);
    candidates.addAll(mine.size() < perThread ? 0 : mine.size(), unowned());
    for (int first : candidates) {
      if (IntStream.range(first, first + size).allMatch(PortBlocks::isFree)) {
        mine.remove(first);
        mine.addLast(first);
        return first;
      }
    }
    throw new IllegalStateException("other tests or processes use all ports of this thread");
  }

  private List<Integer> unowned() {
    return IntStream.range(0, count)
        .map(block -> firstPort + block * size)
        .filter(first -> owned.values().stream().noneMatch(blocks -> blocks.contains(first)))
        .boxed()
        .toList();
  }

  /**
   * Returns whether a socket can bind to this port.
   *
   * <p>The check binds a client socket instead of a listening {@code ServerSocket}. If another
   * thread starts a child process during the check, the child briefly inherits the socket. An
   * inherited listening socket would keep the port occupied after this method returns, so the
   * caller could not bind to the port.
   */
  private static boolean isFree(int port) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
