package toystore.catalog.state;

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
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.protocol.codec.Json;
import toystore.protocol.message.Hold;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.message.ProductChanges;

/** The classes of release c94a95a4 wrote {@code released.hex} from these values, one a line. */
class ReleasedCatalogBytesTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final UUID B = UUID.fromString("f1a216e7-597e-7001-8203-0405060708ff");
  private static final String NAME = "Bär, \"🧸\"";
  private static final long NOW = 1_800_000_000_000L;

  private static final List<CatalogCommand> COMMANDS =
      List.of(
          new CatalogCommand.Import(NOW, 2, 1, List.of(new CatalogCommand.Line(NAME, 3, 4))),
          new CatalogCommand.Rename(NOW),
          new CatalogCommand.Change(
              NOW,
              List.of(new Hold(A, NAME, 1, B), new Hold(B, NAME, 2, null)),
              new Hold.Outcomes(List.of(A), List.of(B)),
              3),
          new CatalogCommand.Account(NOW, List.of(new OrdersSince.Sale(1, A, NAME, 2, 3, 4)), 5),
          new CatalogCommand.Edit(
              NOW,
              A,
              "ada",
              Stream.of("ADD", "PRICE", "RESTOCK", "RETIRE")
                  .map(ProductChanges.Action::valueOf)
                  .map(action -> new ProductChanges.Change(action, NAME, 1, 2))
                  .toList()),
          new CatalogCommand.Restock(NOW, 1, 2),
          new CatalogCommand.Prune(NOW, 1),
          new CatalogCommand.Fence(NOW),
          new CatalogCommand.Leases(NOW, 1));

  private static List<byte[]> encoded() {
    List<byte[]> all = new ArrayList<>(COMMANDS.stream().map(CatalogCommand::encode).toList());
    List<ProductRow> products = List.of(new ProductRow(NAME, -1, 1, 9, 2, 3, 4, 5));
    List<HoldRow> holds = List.of(new HoldRow(A, NAME, 1, 2, 3, NOW, null));
    all.add(
        MessageCodec.toCbor(
            new CatalogPage(
                1,
                2,
                NOW,
                3,
                4,
                new CatalogRowChange.Replaced(products, holds),
                List.of(new EndedHold(B, true, 5)),
                null)));
    all.add(
        Json.toJson(
            new StockFences.Fence(1, new CatalogRowChange.Time(NOW, 2, 3), products, holds)
                .comparable()));
    return all;
  }

  @Test
  @DisplayName("Released commands keep their meaning")
  void readsReleasedBytes() {
    assertThat(COMMANDS)
        .allSatisfy(
            command -> assertThat(CatalogCommand.decode(command.encode())).isEqualTo(command));
  }

  @Test
  @DisplayName("Commands, pages and the hash of a fence have the released bytes")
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
    for (CatalogCommand command : COMMANDS) {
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
        assertThatThrownBy(() -> CatalogCommand.decode(grown.toByteArray()))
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
