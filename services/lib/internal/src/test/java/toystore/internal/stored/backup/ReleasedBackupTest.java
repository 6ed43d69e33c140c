package toystore.internal.stored.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.codec.Json;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.order.LoggedOrder;

/** The classes of release c94a95a4 wrote {@code released.hex} from these values, one a line. */
class ReleasedBackupTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final UUID B = UUID.fromString("f1a216e7-597e-7001-8203-0405060708ff");
  private static final String NAME = "Bär, \"🧸\"";
  private static final long NOW = 1_800_000_000_000L;

  @Test
  @DisplayName("Orders have the released bytes, and the released rows of all files are read whole")
  void keepsReleasedBytes() throws IOException {
    List<byte[]> released;
    try (InputStream in = requireNonNull(getClass().getResourceAsStream("released.hex"))) {
      released =
          new String(in.readAllBytes(), UTF_8).lines().map(HexFormat.of()::parseHex).toList();
    }
    LoggedOrder order = new LoggedOrder(1, A, B, NAME, 2, 3, 4, NOW, 5, "0f".repeat(16));
    ByteArrayOutputStream csv = new ByteArrayOutputStream();
    try (var rows = BackupCsv.ORDERS.write(csv)) {
      rows.write(order);
    }

    assertThat(Json.toJson(order)).isEqualTo(released.get(0));
    assertThat(csv.toByteArray()).isEqualTo(released.get(1));
    assertThat(read(BackupCsv.ORDERS, released.get(1))).containsExactly(order);
    assertThat(read(BackupCsv.PRODUCTS, released.get(2)))
        .containsExactly(new Stock(NAME, 1, 9, 2, 3, 4, 5, true, null, null, null, null, null));
    assertThat(read(BackupCsv.CHANGES, released.get(3)))
        .containsExactly(
            new ProductChangeLine(
                1, NOW, "ada", "add", NAME, 2, 3, 4, null, null, null, null, null, null, null));
    assertThat(read(BackupCsv.CHANGES, released.get(4))).isEmpty();
  }

  private static <T> List<T> read(BackupCsv<T> format, byte[] bytes) throws IOException {
    return format.read(new ByteArrayInputStream(bytes)).readAll();
  }
}
