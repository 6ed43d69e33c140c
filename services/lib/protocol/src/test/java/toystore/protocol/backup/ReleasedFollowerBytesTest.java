package toystore.protocol.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.backup.BackupManifest.OrderFile;
import toystore.protocol.codec.Json;
import toystore.protocol.message.CatalogEdits;
import toystore.protocol.message.OrderHead;
import toystore.protocol.message.Stock;
import toystore.protocol.pool.Description;
import toystore.protocol.pool.SaleTerms;

/**
 * The classes of release 1.3.0 wrote {@code released-follower.txt} from these values, one a line:
 * the answers of the nodes to a follower, and a manifest whose journal has several files.
 */
class ReleasedFollowerBytesTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final String NAME = "Bär, \"🧸\"";
  private static final long NOW = 1_800_000_000_000L;

  private static final SaleTerms TERMS =
      new SaleTerms(
          true,
          List.of(new PoolUse("Hall", 4)),
          NOW,
          NOW + 1,
          true,
          true,
          true,
          600,
          2,
          7L,
          new Description(NAME, "Winter", false, NOW + 2, "Gala", true),
          CallOffState.DONE);

  private static final List<Object> VALUES =
      List.of(
          new OrderHead(1, 2, "0a", 3, "0b"),
          new CatalogEdits(
              new CatalogEdits.Mark(A, 1, 2),
              3,
              true,
              List.of(
                  new Stock(
                      NAME, 1, 15, 2, 3, 4, 5, true, 6L, 7L, RestockPolicy.NEVER, 8L, TERMS))),
          new BackupManifest(
              5,
              "2027-01-15T08:00:00Z",
              "toystore",
              new BackupManifest.Orders(2, "0a", 1, List.of(new OrderFile("orders", 0, 2, "01"))),
              new BackupManifest.Products("products", 3, 4, "02"),
              new BackupManifest.Changes("changes", 5, "03"),
              BackupManifest.Journal.of(
                  List.of(new OrderFile("first", 0, 6, "04"), new OrderFile("last", 6, 7, "05")),
                  "0b"),
              new BackupManifest.Settings("settings", "06"),
              new BackupManifest.Taken(NOW, "change", "store")));

  @Test
  @DisplayName("What a follower reads, and a manifest of format 5, have the released text")
  void keepsReleasedBytes() throws IOException {
    try (InputStream in = requireNonNull(getClass().getResourceAsStream("released-follower.txt"))) {
      assertThat(VALUES)
          .map(value -> new String(Json.toJson(value), UTF_8))
          .containsExactlyElementsOf(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
    for (Object value : VALUES) {
      assertThat(Json.fromJson(Json.toJson(value), value.getClass())).isEqualTo(value);
    }
  }
}
