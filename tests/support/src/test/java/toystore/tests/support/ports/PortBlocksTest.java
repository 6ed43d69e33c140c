package toystore.tests.support.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PortBlocksTest {
  private final PortBlocks blocks = new PortBlocks(TestPorts.storeBase(), 10, 5, 2);

  @Test
  @DisplayName(
      "A thread gets no ports of another thread, even if the other thread does not use them")
  void threadsHaveTheirOwnBlocks() throws ExecutionException, InterruptedException {
    try (ExecutorService other = Executors.newSingleThreadExecutor()) {
      Set<Integer> others = new HashSet<>();
      Set<Integer> mine = new HashSet<>();
      for (int i = 0; i < 10; i++) {
        others.add(other.submit(blocks::next).get());
        mine.add(blocks.next());
      }

      assertThat(others).hasSize(2);
      assertThat(mine).hasSize(2).doesNotContainAnyElementsOf(others);
    }
  }

  @Test
  @DisplayName("A thread does not get the same ports twice in a row")
  void blocksAlternate() {
    int first = blocks.next();
    int second = blocks.next();

    assertThat(second).isNotEqualTo(first);
    assertThat(blocks.next()).isEqualTo(first);
    assertThat(blocks.next()).isEqualTo(second);
  }

  @Test
  @DisplayName("A thread whose blocks are all in use, as one is by a shared store, gets another")
  void busyBlocksAreSkipped() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket first = new ServerSocket(blocks.next(), 1, loopback);
        ServerSocket second = new ServerSocket(blocks.next(), 1, loopback)) {
      assertThat(blocks.next()).isNotIn(first.getLocalPort(), second.getLocalPort());
    }
  }

  @Test
  @DisplayName("The ports of a thread that has ended are given to other threads")
  void portsOfEndedThreadsAreReused() throws InterruptedException {
    for (int i = 0; i < 10; i++) {
      Thread thread = new Thread(blocks::next);
      thread.start();
      thread.join();
    }
    assertThat(blocks.next()).isPositive();
  }
}
