package toystore.backup.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.backup.targets.FakeBucket;
import toystore.runtime.notes.BackupState;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.clock.TestClock;

/** Follows a store through a proxy whose password changes. The fake bucket plays the proxy too. */
@Tag("slow")
class ProxyLoginTest extends FakeFollowedStore {
  @AutoClose private final FakeBucket bucket = new FakeBucket(null);
  private final AtomicInteger refusals = new AtomicInteger();

  ProxyLoginTest() throws IOException {}

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("A continuous backup rarely repeats a refused password, and tries a new one at once")
  void refusedPassword(boolean fromTheStart) throws Exception {
    TestClock clock = requireNonNull(TestClock.current());
    // The follower writes its notes only into the data directory of a store.
    sell(updater(), 1);
    backup("restore").succeeded();
    proxyAccepts(fromTheStart ? "new" : "old");
    String credentials = "--credentials=" + credentialsWith("old");
    var follower =
        new FutureTask<CliHarness.Result>(() ->
            cli.run(
                "backup",
                "follow",
                "--dir=" + FakeBucket.ADDRESS,
                credentials,
                "--temp-dir=" + directory));
    Thread thread = Thread.ofPlatform().start(follower);
    try {
      if (!fromTheStart) {
        await().until(() -> hasCopied(1));
        proxyAccepts("new");
        clock.advance(Duration.ofMinutes(1));
      }
      await().until(() -> follower.isDone() || reportsRefusal());
      assertThat(follower).as("a continuous backup that its service would start again").isNotDone();

      // Each round begins with this request to the store.
      paths.clear();
      await().until(() -> Collections.frequency(paths, "GET /head?glance") >= 2);
      assertThat(refusals).hasValue(1);

      clock.advance(Duration.ofMinutes(30));
      await().until(() -> refusals.get() == 2);

      credentialsWith("new");
      await().until(() -> hasCopied(1));
      assertThat(refusals).hasValue(2);
    } finally {
      thread.interrupt();
      thread.join();
    }
    assertThat(follower.get().succeeded().err()).contains("check the user and password");
  }

  private void proxyAccepts(String password) {
    String login = Base64.getEncoder().encodeToString(("shop:" + password).getBytes(UTF_8));
    bucket.fault =
        request ->
            !("Basic " + login)
                    .equals(request.exchange.getRequestHeaders().getFirst("Proxy-Authorization"))
                && refusals.incrementAndGet() > 0
                && request.refuse(407, "Login", "");
  }

  private Path credentialsWith(String password) throws IOException {
    Path file = bucket.credentials(Files.createTempDirectory(directory, "draft"));
    String port = Files.readString(file).replaceFirst("(?s).*:", "").strip();
    Files.writeString(
        file,
        "NO_PROXY=example.com\nHTTP_PROXY=http://shop:" + password + "@127.0.0.1:" + port,
        StandardOpenOption.APPEND);
    return Files.move(file, directory.resolve("bucket.env"), StandardCopyOption.ATOMIC_MOVE);
  }

  private boolean hasCopied(long orders) {
    return BackupState.read(cli.data).followers().stream()
        .anyMatch(note -> note.failure() == null && note.orders() == orders);
  }

  private boolean reportsRefusal() {
    return BackupState.read(cli.data).followers().stream()
        .anyMatch(note -> String.valueOf(note.failure()).contains("the proxy refuses the login"));
  }
}
