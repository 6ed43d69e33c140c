package toystore.order.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogPosition;
import toystore.order.log.archive.ArchivedRange;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.catchup.OrderPageCodec;
import toystore.order.log.table.OrderRowChange;
import toystore.protocol.codec.RunningHash;
import toystore.protocol.message.Hold;
import toystore.protocol.message.LoggedOrder;

/** The classes of release c94a95a4 wrote {@code released.hex} from these values, one a line. */
class ReleasedOrderBytesTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final UUID B = UUID.fromString("f1a216e7-597e-7001-8203-0405060708ff");
  private static final String NAME = "Bär, \"🧸\"";
  private static final long NOW = 1_800_000_000_000L;

  private static final OrderLogCommand.Entry ENTRY =
      new OrderLogCommand.Entry(A, B, NAME, 3, 1599, 17, 4);
  private static final List<OrderLogCommand> COMMANDS =
      List.of(
          new OrderLogCommand.Place(NOW, NOW + 1, List.of(ENTRY)),
          new OrderLogCommand.Place(NOW, null, List.of(ENTRY)),
          new OrderLogCommand.Resolve(
              NOW, List.of(new Hold.InDoubt(A, B), new Hold.InDoubt(B, null))),
          new OrderLogCommand.Prune(NOW, 1),
          new OrderLogCommand.Fence(NOW),
          new OrderLogCommand.Archive(NOW, 1, 2, "0f".repeat(16)));

  private static List<OrderPage> pages() throws IOException {
    RunningHash hasher = new RunningHash();
    LoggedOrder first = ENTRY.order(hasher, 0, RunningHash.START, NOW, 8);
    LoggedOrder second = ENTRY.order(hasher, 1, first.hash(), NOW, 9);
    ArchivedRange range = ArchivedRange.of(0, "00".repeat(16), List.of(first, second));
    LogPosition position = new LogPosition(5, 10);
    OrderRowChange.Time time = new OrderRowChange.Time(NOW, 6);
    return List.of(
        new OrderPage(
            position,
            time,
            true,
            List.of(),
            List.of(first, second),
            List.of(new OrderRowChange.Tombstoned(A, NOW, 7)),
            new OrderPage.Key(0, 2)),
        new OrderPage(
            position, time, false, List.of(range), List.of(), List.of(), new OrderPage.Key(2, 3)));
  }

  private static List<byte[]> encoded() throws IOException {
    return Stream.concat(
            COMMANDS.stream().map(OrderLogCommand::encode),
            pages().stream().map(OrderPageCodec::encode))
        .toList();
  }

  @Test
  @DisplayName("Released commands and pages keep their meaning")
  void readsReleasedBytes() throws IOException {
    assertThat(COMMANDS)
        .allSatisfy(
            command -> assertThat(OrderLogCommand.decode(command.encode())).isEqualTo(command));
    for (OrderPage page : pages()) {
      assertThat(OrderPageCodec.decode(OrderPageCodec.encode(page))).isEqualTo(page);
    }
  }

  @Test
  @DisplayName("Commands, pages, running hashes and archived ranges have the released bytes")
  void writesReleasedBytes() throws IOException {
    try (InputStream in = requireNonNull(getClass().getResourceAsStream("released.hex"))) {
      assertThat(encoded().stream().map(HexFormat.of()::formatHex))
          .containsExactlyElementsOf(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }

  @Test
  @DisplayName("A command is refused if any record in it has a value in an unknown field")
  void refusesUnknownFields() throws IOException {
    CBORMapper cbor = new CBORMapper();
    for (OrderLogCommand command : COMMANDS) {
      byte[] bytes = command.encode();
      JsonNode root = cbor.readTree(bytes, 1, bytes.length - 1);
      for (ArrayNode array : arrays(root).toList()) {
        int size = array.size();
        // The value lies beyond the fields that later versions add.
        IntStream.range(0, 20).forEach(_ -> array.addNull());
        array.add(1);
        ByteArrayOutputStream grown = new ByteArrayOutputStream();
        grown.write(bytes[0]);
        cbor.writeValue(grown, root);
        assertThatThrownBy(() -> OrderLogCommand.decode(grown.toByteArray()))
            .as("%s", root)
            .isInstanceOf(UncheckedIOException.class);
        while (array.size() > size) {
          array.remove(size);
        }
      }
    }
  }

  private static Stream<ArrayNode> arrays(JsonNode node) {
    return node instanceof ArrayNode array
        ? Stream.concat(Stream.of(array), array.valueStream().flatMap(child -> arrays(child)))
        : Stream.empty();
  }

  @Test
  @DisplayName("The version for pages with added fields carries all parts of a page")
  void pageAsRecord() throws IOException {
    for (OrderPage page : pages()) {
      assertThat(OrderPageCodec.decode(OrderPageCodec.encodeAsRecord(page))).isEqualTo(page);
    }
  }
}
