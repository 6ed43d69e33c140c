package toystore.node.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.call.SocketNodeCaller;
import toystore.config.StoreConfig;
import toystore.tests.ports.TestPorts;

@Timeout(240)
class AnnouncementServerTest {
  private static final StoreConfig CONFIG =
      StoreConfig.load(null).withPortBase(TestPorts.storeBase());
  private static final int RUNS = 100;

  /** More connections than the server accepts. */
  private static final int SILENT_CONNECTIONS = 120;

  private static AnnouncementServer start(String node, SocketNodeCaller caller) {
    return AnnouncementServer.start(
        CONFIG,
        CONFIG.node(node),
        caller,
        () -> {
          throw new IllegalStateException("nobody asks for the status");
        });
  }

  @Test
  @DisplayName("Silent connections keep no announcement out")
  void silentConnectionsMakeRoom() throws Exception {
    List<Socket> silent = new ArrayList<>();
    try (SocketNodeCaller caller = new SocketNodeCaller(Duration.ofSeconds(5));
        AnnouncementServer first = start("order-1", caller);
        AnnouncementServer second = start("order-2", caller)) {
      for (int i = 0; i < SILENT_CONNECTIONS; i++) {
        silent.add(
            new Socket(InetAddress.getLoopbackAddress(), CONFIG.httpPort(CONFIG.node("order-2"))));
      }

      await().ignoreExceptions().until(() -> first.announceTo("order-2"));

      await().until(() -> second.received().contains("order-1"));
    } finally {
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  @Test
  @DisplayName("A member needs no answer from another member that has announced itself")
  void announcementReplacesTheAnswer() throws Exception {
    try (SocketNodeCaller caller = new SocketNodeCaller(Duration.ofSeconds(5));
        AnnouncementServer first = start("order-1", caller)) {
      try (AnnouncementServer second = start("order-2", caller)) {
        await().ignoreExceptions().until(() -> second.announceTo("order-1"));
        await().until(() -> first.received().contains("order-2"));
      }

      // Connections to this socket succeed, but nobody answers.
      int port = CONFIG.httpPort(CONFIG.node("order-2"));
      try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThat(first.announceTo("order-2")).isTrue();
      }
    }
  }

  /**
   * A member closes its server as soon as it knows all others. If the last of them got no answer,
   * it would later find a group that has voted, and join it as if it had lost its files.
   */
  @Test
  @Tag("slow")
  @DisplayName("A member gets its answer, even if the other member closes its server at once")
  void closingServerHasAnswered() throws Exception {
    try (SocketNodeCaller caller = new SocketNodeCaller(Duration.ofSeconds(5));
        AnnouncementServer first = start("order-1", caller)) {
      // The first exchange loads classes, which can take longer than an announcement may.
      try (AnnouncementServer _ = start("order-2", caller)) {
        await().ignoreExceptions().until(() -> first.announceTo("order-2"));
      }
      for (int run = 0; run < RUNS; run++) {
        AnnouncementServer second = start("order-2", caller);
        CompletableFuture<Void> closed =
            CompletableFuture.runAsync(
                () -> {
                  while (second.received().isEmpty()) {
                    Thread.onSpinWait();
                  }
                  second.close();
                });

        assertThat(first.announceTo("order-2")).as("run %d", run).isTrue();
        closed.get(60, TimeUnit.SECONDS);
      }
    }
  }
}
