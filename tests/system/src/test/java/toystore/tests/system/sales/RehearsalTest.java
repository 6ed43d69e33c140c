package toystore.tests.system.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

/** A store with certificates before an opening (docs/internals/design/opening.md). */
@LongSuite.Browsers
class RehearsalTest {
  private static final List<String> NODES =
      List.of("frontend", "catalog", "order-1", "order-2", "order-3");

  private final TestStore place = TestStore.prepare();
  private final Path data = place.data();
  private final ToyctlProcess toyctl =
      new ToyctlProcess(Map.of(), "--data", data.toString(), "--timeout", "60");

  @AfterEach
  void stop() {
    try (place) {
      toyctl.run("down", "--wipe").succeeded();
    }
  }

  private String log(String node) throws IOException {
    return Files.readString(data.resolve("logs").resolve(node + ".log"));
  }

  /** Whether the order log of the copy names a product of the rehearsed sale. */
  private boolean copyHasSold() throws IOException {
    for (Path file :
        FileTrees.paths(data.resolve("order-3/rehearsal")).stream()
            .filter(Files::isRegularFile)
            .toList()) {
      if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("Ticket")) {
        return true;
      }
    }
    return false;
  }

  private JsonNode rehearsal() throws IOException {
    return Json.mapper().readTree(toyctl.run("status", "-o", "json").out()).at("/rehearsals/0");
  }

  @Test
  @DisplayName("A store rehearses before an opening, yields to a read, stops, and keeps nothing")
  void rehearsalLeavesNothing() throws IOException {
    String settings =
        Files.writeString(
                place.directory().resolve("store.yaml"),
                "security: {certificates: '"
                    + place.directory().toAbsolutePath().resolve("certificates")
                    + "'}")
            .toString();
    toyctl.run("certs", "init", "--config", settings).succeeded();
    toyctl
        .run(
            "up",
            "--config",
            settings,
            "--port-base",
            Integer.toString(place.portBase()),
            "--wait-timeout=180")
        .succeeded();

    toyctl
        .run(
            "product",
            "set",
            "Tux",
            "--opens-at",
            Instant.now().plusSeconds(500).truncatedTo(ChronoUnit.SECONDS).toString())
        .succeeded();
    await()
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .until(this::copyHasSold);
    toyctl.run("product", "list").succeeded();
    await().until(() -> log("frontend").contains("frontend pauses its rehearsal"));
    toyctl.run("product", "set", "Tux", "--opens-at", "now").succeeded();
    await()
        .until(() ->
            NODES.stream()
                .noneMatch(node -> Files.exists(data.resolve(node).resolve("rehearsal"))));

    assertThat(rehearsal().path("phase").asString()).isEqualTo("given-up");
    assertThat(toyctl.run("events").succeeded().out())
        .contains("a sale opens soon")
        .containsPattern("frontend has given up its rehearsal after [1-9]");
    for (String node : NODES) {
      assertThat(log(node))
          .as(node)
          .doesNotContain("add Ticket", "halts")
          .containsOnlyOnce(node + " started");
    }
    assertThat(toyctl.run("feed", "-o", "json").succeeded().out()).doesNotContain("checkout");
    assertThat(toyctl.run("product", "list").succeeded().out()).doesNotContain("Ticket");
    assertThat(toyctl.run("token", "list").succeeded().out()).doesNotContain("rehearsal");
    assertThat(toyctl.run("buy", "Tux", "1", "-q").succeeded().out().strip()).isEqualTo("0");
  }
}
