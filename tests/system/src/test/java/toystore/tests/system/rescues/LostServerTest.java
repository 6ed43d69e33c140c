package toystore.tests.system.rescues;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.client.ToyStore;
import toystore.db.log.files.DurableFiles;
import toystore.runtime.notes.BackupState;
import toystore.tests.support.s3.S3Server;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

/**
 * Kills a server and its continuous backup during a sale, deletes the data, and restores the newest
 * restore point.
 */
@Isolated("the promise of three seconds needs a core")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
public class LostServerTest {
  private static final Duration PROMISED = Duration.ofSeconds(3);

  @TempDir private Path temp = Path.of("");

  @Test
  @Tag("slow")
  @DisplayName(
      "A lost server comes back from a bucket with all that its continuous backup has reported")
  void once() throws Exception {
    // Other checks of CI run beside this one, so it relies on no speed.
    assertThat(lose("builtin", true, 1)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"builtin, true, 10", "ratis, false, 10", "builtin, false, 30"})
  @LongSuite.Backups
  @DisplayName("A server that is lost again and again never costs more than three seconds")
  void often(String engine, boolean bucket, int times) throws Exception {
    assertThat(lose(engine, bucket, LongSuite.repetitions(times)))
        .allMatch(lost -> lost.compareTo(PROMISED) <= 0);
  }

  private List<Duration> lose(String engine, boolean bucket, int times) throws Exception {
    long seed = Long.getLong("seed", System.nanoTime());
    System.out.println("LostServerTest: -Dseed=" + seed);
    Random seeds = new Random(seed);
    List<Duration> lost = new ArrayList<>();
    try (S3Server s3 = bucket ? new S3Server(temp.resolve("s3")) : null;
        TestStore store =
            TestStore.startWithSettings(
                TestStore.ONE_SERVER + TestStore.engineSetting(engine), "Poster")) {
      List<String> place =
          s3 == null
              ? List.of()
              : List.of("--dir=" + S3Server.BUCKET, "--credentials=" + s3.credentials());
      BusyEvening.addHall(store);
      while (lost.size() < times) {
        lost.add(loseOnce(store, place, new Random(seeds.nextLong())));
        System.out.println(
            "loss " + lost.size() + " on " + engine + " cost " + lost.getLast().toMillis() + " ms");
      }
    }
    return lost;
  }

  private String[] backup(String command, List<String> place) {
    return Stream.concat(Stream.of("backup", command, "--temp-dir=" + temp), place.stream())
        .toArray(String[]::new);
  }

  /** The time up to which the follower says that it has everything, or 0. */
  public static long reportedMs(Path data) {
    return BackupState.read(data).followers().stream()
        .mapToLong(note -> requireNonNullElse(note.currentMs(), 0L))
        .max()
        .orElse(0);
  }

  private Duration loseOnce(TestStore store, List<String> place, Random random) throws Exception {
    ProcessHandle nodes =
        ProcessHandle.of(store.status("order-1").get("pid").asLong()).orElseThrow();
    Path log = Files.createTempFile(temp, "follower", ".log");
    Process follower =
        new ToyctlProcess(store.toyctl().globalOptions().toArray(String[]::new))
            .start(log, backup("follow", place));
    try (ToyStore client = ToyStore.connect(store.frontEnd())) {
      BusyEvening evening = new BusyEvening(store, client);
      long saleMs = 3_000L + random.nextInt(2_000);
      evening.act(random);
      long firstMs = System.currentTimeMillis();
      await("the first backup").until(() -> reportedMs(store.data()) > firstMs);
      FutureTask<Void> sale =
          new FutureTask<>(() -> {
            while (true) {
              evening.act(random);
              Thread.sleep(random.nextInt(20));
            }
          });
      Thread seller = Thread.ofPlatform().daemon().start(sale);
      assertThatThrownBy(() -> sale.get(saleMs, TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);

      follower.destroyForcibly();
      nodes.destroyForcibly();
      long deathNanos = System.nanoTime();
      long deathMs = System.currentTimeMillis();
      seller.interrupt();
      seller.join();
      follower.waitFor();
      Duration reported = Duration.ofMillis(deathMs - reportedMs(store.data()) + 1);
      store.down();
      DurableFiles.deleteTree(store.data());

      store.toyctl().succeeds(backup("restore", place));
      store.toyctl().succeeds("up", "--skip-cache");
      store.assertExact();
      Duration lost = evening.check(deathNanos);
      assertThat(lost).isLessThanOrEqualTo(reported);
      return lost;
    } finally {
      follower.destroyForcibly();
      System.out.print(Files.readString(log));
    }
  }
}
