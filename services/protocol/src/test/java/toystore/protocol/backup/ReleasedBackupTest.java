package toystore.protocol.backup;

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
import toystore.protocol.codec.Json;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.message.Stock;

/** The classes of release c94a95a4 wrote {@code released.hex} from these values, one a line. */
class ReleasedBackupTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final UUID B = UUID.fromString("f1a216e7-597e-7001-8203-0405060708ff");
  private static final String NAME = "Bär, \"🧸\"";
  private static final long NOW = 1_800_000_000_000L;

  private static List<byte[]> encoded() throws IOException {
    LoggedOrder order = new LoggedOrder(1, A, B, NAME, 2, 3, 4, NOW, 5, "0f".repeat(16));
    return List.of(
        Json.toJson(order),
        csv(BackupCsv.ORDERS, List.of(order)),
        csv(BackupCsv.PRODUCTS, List.of(new Stock(NAME, 1, 9, 2, 3, 4, 5, true))),
        csv(BackupCsv.CHANGES, List.of(new ProductChangeLine(1, NOW, "ada", "add", NAME, 2, 3, 4))),
        csv(BackupCsv.CHANGES, List.of()));
  }

  private static <T extends Record> byte[] csv(BackupCsv<T> format, List<T> rows)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    format.write(bytes).writeAll(rows).close();
    assertThat(format.read(new ByteArrayInputStream(bytes.toByteArray())).readAll())
        .isEqualTo(rows);
    return bytes.toByteArray();
  }

  @Test
  @DisplayName("The rows of a backup, and an order in JSON, have the released bytes")
  void writesReleasedBytes() throws IOException {
    try (InputStream in = requireNonNull(getClass().getResourceAsStream("released.hex"))) {
      assertThat(encoded().stream().map(HexFormat.of()::formatHex))
          .containsExactlyElementsOf(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }
}
