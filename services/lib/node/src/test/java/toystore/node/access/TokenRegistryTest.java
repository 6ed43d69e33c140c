package toystore.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.internal.message.TokenMessages;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.runtime.authority.TokenFile;
import toystore.runtime.authority.TokenRole;
import toystore.runtime.cluster.LoggedTokens;

class TokenRegistryTest {
  @TempDir private Path directory = Path.of("");

  @Test
  @DisplayName("A request that arrives while another one reads the file finds its token")
  void simultaneousRequestsFindTheirToken() throws Exception {
    TokenFile file = new TokenFile(directory.resolve("tokens"));
    String web = Objects.requireNonNull(file.add("web", TokenRole.BUY, "2026-12-24"));
    CyclicBarrier together = new CyclicBarrier(4);
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (int round = 0; round < 200; round++) {
        TokenRegistry registry = new TokenRegistry(file, System::nanoTime);
        Callable<Boolean> request =
            () -> {
              together.await();
              return registry.find(web) != null;
            };
        for (Future<Boolean> found : threads.invokeAll(Collections.nCopies(4, request))) {
          assertThat(found.get()).isTrue();
        }
      }
    }
  }

  @Test
  @DisplayName("A request sleeps until the leader has confirmed the tokens, or its time has passed")
  void requestWaitsForTheLeader() throws Exception {
    TokenRegistry registry = new TokenRegistry(new TokenFile(directory.resolve("tokens")), () -> 0);
    assertThat(registry.awaitCurrent(Duration.ofMillis(5))).isFalse();
    FutureTask<Boolean> request =
        new FutureTask<>(() -> registry.awaitCurrent(Duration.ofHours(1)));
    Thread waiting = Thread.ofPlatform().daemon().start(request);
    await().until(() -> waiting.getState() == Thread.State.TIMED_WAITING);

    registry.accept(registry.poll("frontend"), new TokenMessages.Answer("t", List.of()), 0);

    assertThat(request.get(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  @DisplayName("Tokens stay valid while the file cannot be opened, but not if it is damaged")
  void unreadableFileKeepsTheTokens() throws Exception {
    TokenFile file = new TokenFile(directory.resolve("tokens"));
    String web = Objects.requireNonNull(file.add("web", TokenRole.BUY, "2026-12-24"));
    TokenRegistry registry = new TokenRegistry(file, System::nanoTime);
    registry.useChangedFiles();
    assertThat(registry.find(web)).isNotNull();

    // Even root cannot open a link to itself.
    Path readable = Files.move(file.path(), directory.resolve("readable"));
    Files.createSymbolicLink(file.path(), file.path());
    registry.useChangedFiles();
    assertThat(registry.find(web)).isNotNull();

    Files.delete(file.path());
    Files.move(readable, file.path());
    assertThat(file.remove("web")).isTrue();
    String shop = Objects.requireNonNull(file.add("shop", TokenRole.BUY, "2026-12-24"));
    registry.useChangedFiles();
    assertThat(registry.find(web)).isNull();
    assertThat(registry.find(shop)).isNotNull();

    Files.writeString(file.path(), "damaged");
    registry.useChangedFiles();
    assertThat(registry.find(shop)).isNull();
  }

  @Test
  @DisplayName(
      "The log's tokens count for the time of a lease, and a revocation on this host at once")
  void followsTheLog() throws Exception {
    TokenFile file = new TokenFile(directory.resolve("tokens"));
    String web = Objects.requireNonNull(file.add("web", TokenRole.BUY, "2026-12-24"));
    String gone = Objects.requireNonNull(file.add("gone", TokenRole.BUY, "2026-12-24"));
    AtomicLong nanos = new AtomicLong();
    TokenRegistry registry = new TokenRegistry(file, nanos::get);
    assertThat(registry.isCurrent()).isFalse();
    List<StoredToken> logged = List.of(LoggedTokens.stored(file.read().getFirst()));
    registry.accept(registry.poll("frontend"), new TokenMessages.Answer("1", logged), 0);
    assertThat(registry.find(gone)).isNull();
    assertThat(registry.poll("frontend"))
        .isEqualTo(new TokenMessages.Poll("frontend", "1", null, List.of()));

    Files.setLastModifiedTime(file.path(), FileTime.fromMillis(1));
    nanos.set(TokenMessages.LEASE.toNanos() - 1);
    assertThat(registry.isCurrent()).isTrue();
    assertThat(registry.find(web)).isNotNull();
    assertThat(registry.find(gone)).isNull();

    assertThat(file.remove("web")).isTrue();
    nanos.addAndGet(1);
    assertThat(registry.isCurrent()).isFalse();
    assertThat(registry.poll("frontend").changes())
        .extracting(TokenChange::ended)
        .containsExactly("web");
    assertThat(registry.find(web)).isNull();
  }
}
