package toystore.order.log;

import java.util.List;
import java.util.UUID;
import java.util.HexFormat;
import java.util.stream.Stream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.DisplayName;
import toystore.db.storage.RunningHash;
import toystore.protocol.message.Hold;
import toystore.db.log.LogPosition;
import toystore.order.archive.ArchivedRange;
import static org.assertj.core.api.Assertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

/** The classes of release c94a95a4 wrote {@code released.hex} from these values, one a line. */
class ReleasedOrderBytesTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final UUID B = UUID.fromString("f1a216e7-597e-7001-8203-0405060708ff");
  private static final String NAME = "Bär, \"🧸\"";
  private static final long NOW = 1_800_000_000_000L;

  private static final OrderLogCommand.Entry ENTRY = new OrderLogCommand.Entry(A, B, NAME, 3, 1599, 17, 4);
  private static final List<OrderLogCommand> COMMANDS = List.of(
    new OrderLogCommand.Place(NOW, NOW + 1, List.of(ENTRY)), new OrderLogCommand.Place(NOW, null, List.of(ENTRY)),
    new OrderLogCommand.Resolve(NOW, List.of(new Hold.InDoubt(A, B), new Hold.InDoubt(B, null))),
    new OrderLogCommand.Prune(NOW, 1), new OrderLogCommand.Fence(NOW), new OrderLogCommand.Archive(NOW, 1, 2, "0f".repeat(16)));

  private static List<OrderPage> pages() throws IOException {
    RunningHash hasher = new RunningHash();
    OrderRow first = OrderRow.next(hasher, 0, OrderRow.Hash.START, ENTRY, NOW, 8);
    OrderRow second = OrderRow.next(hasher, 1, first.hash(), ENTRY, NOW, 9);
    ArchivedRange range = ArchivedRange.of(0, "00".repeat(16), List.of(first.logged(), second.logged()));
    LogPosition position = new LogPosition(5, 10);
    OrderRowChange.Time time = new OrderRowChange.Time(NOW, 6);
    return List.of(
      new OrderPage(position, time, true, List.of(), List.of(first, second), List.of(new OrderRowChange.Tombstoned(A, NOW, 7)), new OrderPage.Key(0, 2)),
      new OrderPage(position, time, false, List.of(range), List.of(), List.of(), new OrderPage.Key(2, 3)));
  }

  private static List<byte[]> encoded() throws IOException {
    return Stream.concat(COMMANDS.stream().map(OrderLogCommand::encode), pages().stream().map(OrderPageCodec::encode)).toList();
  }

  @Test
  @DisplayName("Released commands and pages keep their meaning")
  void readsReleasedBytes() throws IOException {
    assertThat(COMMANDS).allSatisfy(command -> assertThat(OrderLogCommand.decode(command.encode())).isEqualTo(command));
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
}
