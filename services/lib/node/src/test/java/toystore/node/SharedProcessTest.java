package toystore.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.threads.PeriodicTask;
import toystore.node.overload.ClientHeap;
import toystore.node.overload.MemoryBudget;
import toystore.runtime.logs.OutputRotation;
import toystore.settings.JvmProfile;
import toystore.settings.NodeChanges;
import toystore.settings.StoreConfig;

/** A real process whose three nodes have no listeners and no data. */
@Timeout(300)
class SharedProcessTest {
  private static final List<String> NAMES = List.of("frontend", "catalog", "order-1");

  @TempDir private Path data = Path.of("");
  private final List<Process> processes = new ArrayList<>();

  /** The main class of each node. The property "scene" says what the nodes do. */
  public static final class Nodes {
    private static final System.Logger LOG = System.getLogger(Nodes.class.getName());
    private static final CountDownLatch ASSEMBLED = new CountDownLatch(NAMES.size());
    private static final CountDownLatch REPORTING = new CountDownLatch(1);
    private static final CompletableFuture<Thread> SECOND = new CompletableFuture<>();
    private static final AtomicBoolean FRONT_END_STOPPED = new AtomicBoolean();

    private Nodes() {}

    public static void main(String[] args) {
      NodeStart.run(args, StoreConfig.load(null).node(args[1]).role(), Nodes::assemble);
    }

    private static void assemble(Node node) throws Exception {
      node.onStop(
          "test",
          () ->
              LOG.log(
                  Level.INFO,
                  "after the front end: "
                      + FRONT_END_STOPPED.compareAndExchange(
                          false, node.name().equals("frontend"))));
      Thread.ofVirtual().start(() -> LOG.log(Level.INFO, "a thread of " + node.name())).join();
      ASSEMBLED.countDown();
      ASSEMBLED.await();
      switch (System.getProperty("scene") + " " + node.name()) {
        case "halt order-1" ->
            node.ending().halt("the database cannot be written", new SlowFailure());
        case "halt catalog" -> {
          REPORTING.await();
          SECOND.complete(Thread.currentThread());
          node.ending().halt("a consequence", null);
        }
        case "error order-1" ->
            PeriodicTask.named("planned")
                .start(
                    Thread.ofVirtual(),
                    Duration.ofMillis(1),
                    () -> {
                      throw new NoClassDefFoundError("a class is missing");
                    });
        case "remove order-1" -> node.learn(NodeChanges.removing(node.self()));
        default -> {
          LOG.log(
              Level.INFO,
              "heap {0}, own budget {1}",
              ClientHeap.bytes() >> 20,
              !MemoryBudget.MESSAGES.equals(MemoryBudget.RECEIVING));
          // In place of a listener, which keeps a real process alive.
          Thread.ofPlatform().start(new Semaphore(0)::acquireUninterruptibly);
        }
      }
    }

    /** Its report lasts until a second node has begun to halt. */
    private static final class SlowFailure extends Exception {
      private static final long serialVersionUID = 1L;

      @Override
      public String getMessage() {
        REPORTING.countDown();
        while (SECOND.join().getState() != Thread.State.TIMED_WAITING) {
          LockSupport.parkNanos(1_000_000);
        }
        return "the disk is full";
      }
    }
  }

  @AfterEach
  void endProcesses() {
    processes.forEach(Process::destroyForcibly);
  }

  private Process start(String scene) throws IOException {
    for (String node : NAMES) {
      Files.createFile(data.resolve(node + ".log"));
      Files.writeString(data.resolve(node + ".log.end"), " ".repeat(100));
    }
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Xmx128m",
            "-D" + JvmProfile.FRONT_END_HEAP + "=" + (48 << 20),
            "-Dscene=" + scene,
            "-Djava.util.logging.config.file=../../../config/logging.properties",
            "-Djava.util.logging.manager=" + ShutdownSafeLogManager.class.getName(),
            "-cp",
            System.getProperty("java.class.path"),
            SharedProcess.class.getName(),
            NAMES.stream()
                .map(name -> name + "=" + Nodes.class.getName())
                .collect(Collectors.joining(",")),
            "--data",
            data.toString());
    Path first = data.resolve("frontend.log");
    builder.environment().put(OutputRotation.LOG_FILE, first.toString());
    builder.environment().put("TOYCTL_END_FILE", first + ".end");
    processes.add(builder.redirectErrorStream(true).redirectOutput(first.toFile()).start());
    return processes.getLast();
  }

  private String log(String node) throws IOException {
    return Files.readString(data.resolve(node + ".log"));
  }

  private void awaitLine(String node, String text) {
    await().untilAsserted(() -> assertThat(log(node)).contains(text));
  }

  @Test
  @DisplayName(
      "Each node has its own log and the limits of its share, and the front end stops first")
  void nodesRunSideBySide() throws Exception {
    Process process = start("run");
    NAMES.forEach(node -> awaitLine(node, node + " started, pid " + process.pid()));

    process.destroy();
    process.waitFor();

    for (String node : NAMES) {
      assertThat(log(node))
          .containsOnlyOnce("a thread of ")
          .contains("a thread of " + node, "heap 48, own budget true", node + " stops")
          .contains("after the front end: " + !node.equals("frontend"));
    }
  }

  @Test
  @Tag("slow")
  @DisplayName(
      "A halt ends the process, and a failure that follows from it does not replace the reason")
  void firstCauseEndsTheProcess() throws Exception {
    assertThat(start("halt").waitFor()).isEqualTo(ProcessExit.FAILED);

    assertThat(log("catalog") + log("frontend")).doesNotContain("toystore: ", "a consequence");
    String reason = "toystore: the database cannot be written: the disk is full";
    assertThat(log("order-1")).contains(reason);
    assertThat(data.resolve("order-1.log.end")).content().startsWith(reason);
  }

  @Test
  @Tag("slow")
  @DisplayName("A node that the store removes stops alone")
  void removedNodeStopsAlone() throws Exception {
    Process process = start("remove");

    awaitLine("order-1", "after the front end: false");

    assertThat(log("order-1")).contains("was removed from the store").doesNotContain("toystore: ");
    assertThat(log("catalog") + log("frontend")).doesNotContain(" stops");
    assertThat(process.isAlive()).isTrue();
  }

  @Test
  @DisplayName("An Error in a periodic task halts the process, and its node gives the reason")
  void errorInPeriodicTask() throws Exception {
    assertThat(start("error").waitFor()).isEqualTo(ProcessExit.FAILED);

    assertThat(log("order-1")).contains("toystore: the task planned failed: a class is missing");
  }
}
