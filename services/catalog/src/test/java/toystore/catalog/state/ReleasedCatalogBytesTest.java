package toystore.catalog.state;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.dataformat.cbor.CBORMapper;
import toystore.catalog.hold.HoldRow;
import toystore.catalog.product.ProductRow;
import toystore.internal.codec.Json;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.MessageCodec;
import toystore.internal.stored.catalog.Door;
import toystore.tests.support.releases.Recording;

/**
 * The classes of release c94a95a4 wrote {@code released.hex}, those of 1.1.0 {@code
 * released-pools.hex}, those of 1.3.0 {@code released-seasons.hex}, those of 2.0.0 {@code
 * released-fence.hex}, and those of 2.1.0 {@code released-setups.hex}.
 */
class ReleasedCatalogBytesTest {
  private static List<CatalogCommand> commands(Recording released) throws IOException {
    List<CatalogCommand> commands = new ArrayList<>();
    while (released.nextIs(CatalogCommand.class)) {
      commands.add(released.read(CatalogCommand::decode, CatalogCommand::encode));
    }
    assertThat(commands).isNotEmpty();
    return commands;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "released.hex",
        "released-pools.hex",
        "released-seasons.hex",
        "released-setups.hex"
      })
  @DisplayName("Commands, pages and the hash of a fence keep their released bytes and meaning")
  void keepsReleasedBytes(String file) throws IOException {
    Recording released = new Recording(getClass(), file);
    commands(released);
    CatalogPage page =
        released.read(
            bytes -> MessageCodec.fromCbor(bytes, CatalogPage.class), MessageCodec::toCbor);

    CatalogRowChange.Replaced rows = requireNonNull(page.whole());
    var time = new CatalogRowChange.Time(page.nowMs(), 2, 3, null, null);
    var fence = new StockFences.Fence(1, time, rows.products(), rows.openHolds());
    assertThat(Json.toJson(fence.comparable())).isEqualTo(released.nextBytes());
    assertThat(released.rest()).isEmpty();
  }

  @Test
  @DisplayName("The stored number of an unlimited stock and the mark of a pool keep their meaning")
  void keepsUnlimitedStockAndDoors() throws IOException {
    var first =
        (CatalogCommand.Import)
            commands(new Recording(getClass(), "released-setups.hex")).getFirst();

    assertThat(first.lines())
        .map(line -> Door.of(line.quantity(), requireNonNull(line.terms())))
        .containsExactly(Door.UNLIMITED, Door.WITHOUT_EVENING);
  }

  @Test
  @DisplayName("A fence with all fields hashes the same bytes as release 2.0.0 does")
  void fenceHashesReleasedBytes() throws IOException {
    Recording released = new Recording(getClass(), "released-seasons.hex");
    commands(released);
    CatalogPage page = MessageCodec.fromCbor(released.nextBytes(), CatalogPage.class);
    List<ProductRow> products = new ArrayList<>(requireNonNull(page.whole()).products());
    products.add(
        new ProductRow("Tux", 2, 1599, 1L << 33, 0, 0, 1L << 33, 7, null, 3L, null, null, null));
    List<HoldRow> holds = new ArrayList<>(requireNonNull(page.whole()).openHolds());
    holds.add(new HoldRow(new UUID(-1, 1), "Tux", 1, 1599, 7, 8, null));
    var time = new CatalogRowChange.Time(page.nowMs(), 2, 3, 4L, 300L);
    Path file = Path.of("src/test/resources/toystore/catalog/state/released-fence.hex");
    ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(Files.readString(file).strip()));

    assertThat(new StockFences.Fence(1, time, products, holds).comparable().hash())
        .isEqualTo(RunningHash.hex(new RunningHash().next(RunningHash.initial(), bytes)));
  }

  @Test
  @DisplayName("A command is refused if any record in it has a value in an unknown field")
  void refusesUnknownFields() throws IOException {
    CBORMapper cbor = new CBORMapper();
    Recording released = new Recording(getClass(), "released.hex");
    for (CatalogCommand command : commands(released)) {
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
