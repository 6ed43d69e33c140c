package toystore.tests.system.rescues;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.settings.RecordedSettings;
import toystore.settings.Role;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;

/** The way of a real store through a backup, its check and a restore. */
@LongSuite.Backups
@ResourceLock(ToyctlInTest.CERTIFICATE)
class BackupRoundTripTest {
  private static final List<String> PIECES =
      List.of(
          "\"",
          "\",\"",
          ",",
          "#",
          "\\n",
          "null",
          "name,price_cents",
          "\"}{\"number\":0,",
          ".incomplete",
          "🎫");

  private static String imitation(Random random) {
    return random.ints(3, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
  }

  private static JsonNode post(TestStore store, String path, Map<String, ?> body) {
    TestStore.Answer answer = store.post(path, new String(Json.toJson(body), UTF_8));
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return answer.json().get("data");
  }

  private static List<JsonNode> read(TestStore store, List<String> paths) {
    return paths.stream()
        .map(path -> store.get(store.frontEnd() + path).json().required("data"))
        .toList();
  }

  private static void awaitObserved(TestStore store, String path, String pattern) {
    int port = URI.create(store.orderReplica(1)).getPort() + TestStore.OBSERVE_OFFSET;
    await()
        .untilAsserted(() ->
            assertThat(store.get("http://127.0.0.1:" + port + path).body())
                .containsPattern(pattern));
  }

  /** The first bytes of the answer to a request without TLS. */
  private static String askOrderReplica(RecordedSettings store) throws IOException {
    var replica =
        store.nodes().stream().filter(n -> n.role() == Role.ORDER).findFirst().orElseThrow();
    try (Socket socket = new Socket(replica.host(), store.portBase() + replica.portOffset())) {
      socket.setSoTimeout(10_000);
      socket.getOutputStream().write("GET /status HTTP/1.0\r\n\r\n".getBytes(UTF_8));
      return new String(socket.getInputStream().readNBytes(5), UTF_8);
    }
  }

  private static void assertCheckAnswersNoStranger(ToyctlInTest toyctl, Path temporary) {
    // The HTTP client of the check needs the common pool, which may have only one thread.
    var check =
        CompletableFuture.supplyAsync(
            () -> toyctl.run("backup", "check", "--temp-dir", temporary.toString()),
            Thread.ofPlatform()::start);
    List<String> answers = new ArrayList<>();
    await()
        .atMost(Duration.ofMinutes(5))
        .until(() -> {
          try (var own = Files.newDirectoryStream(temporary, "toystore-backup-check-*")) {
            for (Path directory : own) {
              RecordedSettings started = RecordedSettings.read(directory.resolve("data"));
              if (started != null) {
                answers.add(askOrderReplica(started));
              }
            }
          } catch (IOException _) {
            // The order replica of the check does not listen, or has reset the connection.
          }
          return check.isDone();
        });
    check.join().succeeded();
    assertThat(answers).isNotEmpty().noneMatch(answer -> answer.startsWith("HTTP/"));
  }

  @Test
  @DisplayName("Text that imitates a backup's files is restored, and the nodes know of the backup")
  void restoresTextAndReportsAge() {
    long seed = Long.getLong("seed", System.nanoTime());
    System.out.println("BackupRoundTripTest: -Dseed=" + seed);
    Random random = new Random(seed);
    try (TestStore store = TestStore.start()) {
      ToyctlInTest toyctl = store.toyctl();
      List<String> paths = new ArrayList<>(List.of("/orders", "/product-changes", "/products"));
      for (int i = 0; i < 20; i++) {
        String name = imitation(random).replace('\\', '\'') + i;
        post(
            store,
            "/product-changes",
            Map.of(
                "user",
                imitation(random),
                "changes",
                List.of(Map.of("action", "add", "name", name, "price", 1.5, "quantity", 5))));
        JsonNode checkout =
            post(
                store,
                "/checkouts",
                Map.of(
                    "lines",
                    List.of(Map.of("name", name, "quantity", 1)),
                    "customer",
                    imitation(random),
                    "reference",
                    imitation(random),
                    "confirm",
                    true));
        paths.add("/checkouts/" + checkout.get("id").asString());
      }
      List<JsonNode> before = read(store, paths);
      awaitObserved(store, "/metrics", "toystore_backup_age_seconds \\+Inf");

      ToyctlProcess.Outcome made = toyctl.run("backup", "create", "-o", "json").succeeded();
      assertThat(made.err()).doesNotContain("the price of");
      awaitObserved(store, "/metrics", "toystore_backup_age_seconds \\d");
      toyctl.run("backup", "check", "--temp-dir", store.directory().resolve("none").toString());
      awaitObserved(store, "/metrics", "toystore_backup_check_failed 1");
      assertCheckAnswersNoStranger(toyctl, store.directory());
      awaitObserved(store, "/metrics", "toystore_backup_check_failed 0");
      toyctl.run("down", "--wipe", "--yes").succeeded();
      toyctl.run("backup", "restore").succeeded();
      toyctl.run("up").succeeded();

      assertThat(read(store, paths)).isEqualTo(before);
      awaitObserved(store, "/backups", made.json().get("name").asString());
      store.assertExact();
    }
  }
}
