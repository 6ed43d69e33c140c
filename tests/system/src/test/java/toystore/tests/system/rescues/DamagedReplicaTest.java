package toystore.tests.system.rescues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.toyctl.cluster.ExitCode;

/**
 * Damages or deletes the files of a replica, or fills its disk (P1, P4). All cases use one store
 * with a supervisor. The other two replicas serve clients all the time.
 */
@Tag("slow")
class DamagedReplicaTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String NODE = "order-2";

  private static @Nullable TestStore shared;

  @BeforeAll
  static void up() {
    TestStore store = TestStore.prepare();
    shared = store;
    store.toyctl().succeeds("up", "--supervise");
    // Clients buy until a node has halted, which takes many purchases on a busy machine.
    store.toyctl().succeeds("product", "restock", "Tux", "100000");
    buy(store, 20);
  }

  @AfterAll
  static void down() {
    store().close();
  }

  private static TestStore store() {
    TestStore store = shared;
    if (store == null) {
      throw new IllegalStateException("the store is not up");
    }
    return store;
  }

  // Published bug that this test would find:
  // - A member restarts with an empty directory as if it had never taken part.
  //   https://github.com/sofastack/sofa-jraft/issues/952
  @Test
  @DisplayName("A replica that might have forgotten its vote is healed with one command")
  void healsReplicaThatMayHaveForgottenItsVote() throws IOException {
    Path raft = home().resolve("raft");

    store().kill(NODE);
    FileTrees.delete(raft);
    assertRefusesToStart("its Raft log is gone");
    buy(store(), 2);
    String healed = heal();
    assertThat(healed).containsPattern("missed \\d+ orders").containsPattern("from order-[13]");

    // A healed member starts with an empty log.
    buy(store(), 1);
    awaitApplied();
    store().kill(NODE);
    overwrite(segment(raft), 100, 40);
    assertRefusesToStart("its Raft log is damaged");
    assertThat(heal()).contains("is ready");
    assertThat(quarantined("raft")).hasSize(1);

    store().kill(NODE);
    FileTrees.delete(home());
    assertRefusesToStart("its files are gone");
    buy(store(), 1);
    assertThat(heal())
        .containsPattern("missed \\d+ orders \\(0 to \\d+\\) and got them from order-[13]");
    assertAllEqual();
  }

  @Test
  @LongSuite.Rescues
  @DisplayName("A replica is not healed while another replica is down")
  void doesNotHealWhileAnotherReplicaIsDown() throws IOException {
    store().kill(NODE);
    store().kill("order-1");
    FileTrees.delete(home().resolve("raft"));

    assertThat(store().toyctl().run("heal", NODE).exitedWith(ExitCode.NOT_RUNNING).err())
        .contains("order-1 does not run")
        .contains("toyctl start order-1");
    store().startNode("order-1");
    assertThat(heal()).contains("is ready");
    assertAllEqual();
  }

  @Test
  @LongSuite.Rescues
  @DisplayName("A running node is not healed")
  void doesNotHealRunningNode() {
    assertThat(store().toyctl().run("heal", "order-1").exitedWith(6).err())
        .contains("toyctl stop order-1");
  }

  @Test
  @LongSuite.Rescues
  @DisplayName("The supervisor restarts a node that was killed, but not a node that was stopped")
  void restartsKilledButNotStoppedNodes() {
    long pid = store().status("order-1").get("pid").asLong();
    assertThat(ProcessHandle.of(pid).orElseThrow().destroyForcibly()).isTrue();

    await()
        .atMost(TIMEOUT)
        .until(() -> {
          JsonNode now = store().status("order-1");
          return now.get("state").asString().equals("ready") && now.get("pid").asLong() != pid;
        });
    assertThat(store().status("order-1").get("restarts").asInt()).isPositive();
    store().toyctl().succeeds("stop", "order-1");
    assertThat(store().status("order-1").get("state").asString()).isEqualTo("stopped");
    store().startNode("order-1");
  }

  @Test
  @LongSuite.Rescues
  @DisplayName(
      "A replica on a full disk halts, reports the reason, and recovers when the disk has space")
  void haltsOnFullDiskAndRecovers() throws IOException {
    store().kill(NODE);
    try (FullDisk disk = FullDisk.mountOver(home(), 24)) {
      // The Raft log of a node that has just started has no reserved space. The node reserves 1 MiB
      // when it writes the first entry.
      store().startNode(NODE);
      disk.fill();
      buyUntilHalted("the Raft log cannot be written: No space left on device");
      disk.freeSpace();
      store().toyctl().succeeds("start", NODE);

      // Now the Raft log has reserved space, so the database is the first file that needs more
      // space.
      buy(store(), 1);
      awaitApplied();
      disk.fill();
      buyUntilHalted("the database cannot be written");
      disk.freeSpace();
      store().toyctl().succeeds("start", NODE);
      assertAllEqual();
    }
    store().startNode(NODE);
  }

  private static void awaitApplied() {
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          JsonNode now = store().status(NODE);
          return now.get("orders").equals(store().status(TestStore.LEADER).get("orders"));
        });
  }

  /**
   * Buys until the log of the supervisor has the reason why the node ended, and waits until {@code
   * toyctl status} has it too. One purchase may not do, because H2 first reuses space in its file.
   */
  private static void buyUntilHalted(String reason) {
    Path log = store().data().resolve("logs").resolve("supervisor.log");
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          buy(store(), 3);
          return Files.readString(log).contains(NODE + " ended: " + reason);
        });
    await()
        .atMost(TIMEOUT)
        .until(
            () -> store().status(NODE).get("reason").asString(),
            text -> text.contains("No space left on device"));
  }

  private static void buy(TestStore store, int count) {
    for (int i = 0; i < count; i++) {
      store.buy("Tux", 1);
    }
  }

  private static void assertRefusesToStart(String reason) {
    assertThat(store().toyctl().run("start", NODE).exitedWith(1).err())
        .contains(reason)
        .contains("toyctl heal " + NODE);
  }

  private static String heal() {
    return store().toyctl().succeeds("heal", NODE).out();
  }

  private static void assertAllEqual() {
    assertThat(store().verify().succeeded().json().get("result").asString()).isEqualTo("equal");
  }

  private static Path home() {
    return store().data().resolve(NODE);
  }

  private static List<Path> quarantined(String name) throws IOException {
    return FileTrees.children(home()).stream()
        .filter(f -> String.valueOf(f.getFileName()).startsWith(name + ".quarantine-"))
        .toList();
  }

  private static Path segment(Path raft) throws IOException {
    return FileTrees.paths(raft).stream()
        .filter(f -> String.valueOf(f.getFileName()).startsWith("log_"))
        .min(Comparator.comparing(Path::toString))
        .orElseThrow();
  }

  private static void overwrite(Path path, long at, int bytes) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      byte[] part = new byte[(int) Math.min(bytes, file.length() - at)];
      file.seek(at);
      file.readFully(part);
      for (int i = 0; i < part.length; i++) {
        part[i] ^= (byte) 0x55;
      }
      file.seek(at);
      file.write(part);
    }
  }

  /**
   * Replaces a directory with a small file system that has the same content. Mounting needs root.
   */
  private record FullDisk(Path directory, Path hidden) implements AutoCloseable {
    static FullDisk mountOver(Path directory, int megabytes) throws IOException {
      assumeThat(System.getProperty("user.name"))
          .as("mounting a small file system needs root")
          .isEqualTo("root");
      Path hidden = directory.resolveSibling("hidden");
      run("cp", "-a", directory.toString(), hidden.toString());
      int exit =
          exitCode(
              "mount",
              "-t",
              "tmpfs",
              "-o",
              "size=" + megabytes + "m",
              "toys",
              directory.toString());
      if (exit != 0) {
        FileTrees.delete(hidden);
      }
      assumeThat(exit).as("this system does not allow mounts").isZero();
      run("cp", "-a", hidden + "/.", directory.toString());
      return new FullDisk(directory, hidden);
    }

    void fill() throws IOException {
      fillAllBut(0);
    }

    void fillAllBut(int kilobytes) throws IOException {
      long free = directory.toFile().getUsableSpace() - kilobytes * 1024L;
      try (RandomAccessFile file = new RandomAccessFile(filler().toFile(), "rw")) {
        byte[] block = new byte[4096];
        for (long written = 0; written < free; written += block.length) {
          file.write(block);
        }
      } catch (IOException e) {
        assertThat(e).hasMessageContaining("No space left");
      }
    }

    void freeSpace() throws IOException {
      Files.delete(filler());
    }

    private Path filler() {
      return directory.resolve("filler");
    }

    @Override
    public void close() throws IOException {
      store().kill(NODE);
      Path copy = directory.resolveSibling("copy");
      run("cp", "-a", directory.toString(), copy.toString());
      run("umount", directory.toString());
      FileTrees.delete(directory);
      Files.move(copy, directory);
      FileTrees.delete(hidden);
    }

    private static void run(String... command) throws IOException {
      assertThat(exitCode(command)).as(String.join(" ", command)).isZero();
    }

    private static int exitCode(String... command) throws IOException {
      Process process = new ProcessBuilder(command).inheritIO().start();
      try {
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted in " + String.join(" ", command), e);
      }
      return process.exitValue();
    }
  }
}
