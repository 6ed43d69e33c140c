package toystore.order.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.dataformat.cbor.CBORMapper;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.MessageCodec;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.archive.ArchivedRange;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.catchup.OrderPageCodec;
import toystore.tests.support.releases.Recording;

/**
 * The classes of release c94a95a4 wrote {@code released.hex}, and those of 1.1.0 {@code
 * released-pools.txt}, which has the kinds and fields that it has added.
 */
public class ReleasedOrderBytesTest {
  private static List<OrderLogCommand> commands(Recording released) throws IOException {
    List<OrderLogCommand> commands = new ArrayList<>();
    while (released.nextIs(OrderLogCommand.class)) {
      commands.add(released.read(OrderLogCommand::decode, OrderLogCommand::encode));
    }
    assertThat(commands).isNotEmpty();
    return commands;
  }

  /**
   * Checks a file of commands, records, and the messages that order replicas exchange with front
   * ends and the catalog. Returns the entries of its records.
   */
  public static List<JournalEntry> assertKept(Recording released) throws IOException {
    commands(released);
    List<JournalEntry> entries = new ArrayList<>();
    while (released.nextIs(JournalRecord.class)) {
      JournalRecord record =
          released.read(bytes -> CborReader.read(bytes, 0, JournalRecord::read), CborWriter::bytes);
      String inBackup = new String(released.nextBytes(), UTF_8);
      assertThat(record.toJson()).asString(UTF_8).isEqualTo(inBackup);
      assertThat(JournalRecord.fromJson(inBackup)).isEqualTo(record);
      assertThat(MessageCodec.toCbor(record.move())).isEqualTo(released.nextBytes());
      entries.add(record.entry());
    }
    released.readAll(MessageCodec::fromCbor, MessageCodec::toCbor);
    return entries;
  }

  @Test
  @DisplayName("Commands, records and messages of pools and queues have the released bytes")
  void keepsPools() throws IOException {
    assertKept(new Recording(getClass(), "released-pools.txt"));
  }

  @Test
  @DisplayName("Commands, pages, running hashes and archived ranges have the released bytes")
  void keepsOrders() throws IOException {
    Recording released = new Recording(getClass(), "released.hex");
    var place = (OrderLogCommand.Place) commands(released).getFirst();
    OrderPage orders = released.read(OrderPageCodec::decode);
    OrderPage archived = released.read(OrderPageCodec::decode);
    assertThat(released.rest()).isEmpty();

    OrderLogCommand.Entry entry = place.entries().getFirst();
    RunningHash hasher = new RunningHash();
    LoggedOrder first = entry.order(hasher, 0, RunningHash.START, place.timeMs(), 8);
    LoggedOrder second = entry.order(hasher, 1, first.hash(), place.timeMs(), 9);
    assertThat(List.of(first, second)).isEqualTo(orders.rows());
    assertThat(List.of(ArchivedRange.of(0, "00".repeat(16), orders.rows())))
        .isEqualTo(archived.ranges());
    for (OrderPage page : List.of(orders, archived)) {
      byte[] sent = OrderPageCodec.encode(page);
      assertThat(sent[0]).as("the version").isEqualTo((byte) 3);
      assertThat(OrderPageCodec.decode(sent)).isEqualTo(page);
    }
  }

  @Test
  @DisplayName("A command is refused if any record in it has a value in an unknown field")
  void refusesUnknownFields() throws IOException {
    CBORMapper cbor = new CBORMapper();
    Recording released = new Recording(getClass(), "released.hex");
    for (OrderLogCommand command : commands(released)) {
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
}
