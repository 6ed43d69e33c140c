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
import toystore.catalog.hold.EndedHold;
import toystore.catalog.hold.HoldRow;
import toystore.catalog.product.ProductRow;
import toystore.protocol.api.Basket;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.checkout.BasketHold;
import toystore.protocol.checkout.CheckoutRow;
import toystore.protocol.checkout.ExchangeLink;
import toystore.protocol.checkout.PoolShare;
import toystore.protocol.checkout.StockMove;
import toystore.protocol.codec.Json;
import toystore.protocol.message.Hold;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.message.ProductChanges;
import toystore.protocol.pool.Description;
import toystore.protocol.pool.SaleTerms;
import toystore.protocol.pool.TermsChange;

/**
 * The classes of release c94a95a4 wrote {@code released.hex} from these values, one a line, those
 * of 1.1.0 {@code released-pools.hex}, and those of 1.3.0 {@code released-seasons.hex}.
 */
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

  private static final List<PoolUse> USES = List.of(new PoolUse("Hall", 4));
  private static final SaleTerms TERMS =
      new SaleTerms(true, USES, NOW, NOW + 1, true, false, true, 600, 2, 7L);
  private static final ProductRow POOL =
      new ProductRow(NAME, 1, 2, 10, 2, 3, 4, 5, 1L, null, RestockPolicy.NEVER, 6L, TERMS);

  private static final StockMove MOVE =
      new StockMove(
          StockMove.Way.HELD_TO_RESERVED,
          A,
          1,
          List.of(new CheckoutRow.Line(NAME, 2, 3, 4)),
          null,
          List.of(new PoolShare("Hall", 8, List.of(new PoolShare.Part(0, 4)))));
  private static final BasketHold BASKET =
      new BasketHold(
          A,
          B,
          List.of(new Basket.Line(NAME, 2)),
          true,
          3L,
          List.of(new BasketHold.Claim(0, 1, 2)),
          List.of(new BasketHold.PoolClaim("Hall", 4, 8)),
          true,
          false,
          null);

  private static final List<CatalogCommand> POOL_COMMANDS =
      List.of(
          new CatalogCommand.Import(
              NOW,
              2,
              1,
              List.of(new CatalogCommand.Line(NAME, 3, 4, RestockPolicy.NEVER, 5L, TERMS))),
          new CatalogCommand.Baskets(
              NOW, new StockMove.Page(1, List.of(MOVE), 2, 3), List.of(B), List.of(BASKET)),
          new CatalogCommand.Rewind(NOW, 1),
          new CatalogCommand.Advance(NOW, NOW + 1, 2),
          new CatalogCommand.Edit(
              NOW,
              A,
              "ada",
              Stream.of("SET", "ADJUST", "COUNT", "ADD_POOL")
                  .map(ProductChanges.Action::valueOf)
                  .map(
                      action ->
                          new ProductChanges.Change(
                              action,
                              NAME,
                              1,
                              2,
                              RestockPolicy.NEVER,
                              3L,
                              4L,
                              "torn",
                              new TermsChange(USES, NOW, NOW + 1, true, 600)))
                  .toList(),
              true,
              NOW + 2),
          new CatalogCommand.Restock(NOW, 1, 2, true));

  private static final Description DESCRIPTION =
      new Description(NAME, "Winter", false, NOW + 2, "Gala", true);
  private static final SaleTerms DESCRIBED =
      new SaleTerms(
          true, USES, NOW, NOW + 1, true, true, true, 600, 2, 7L, DESCRIPTION, CallOffState.DONE);
  private static final ProductRow EVENING =
      new ProductRow(NAME, 1, 2, 10, 2, 3, 4, 5, 1L, null, RestockPolicy.NEVER, 6L, DESCRIBED);
  private static final List<Basket.Line> KEPT = List.of(new Basket.Line("Hall", 4));

  private static final List<CatalogCommand> SEASON_COMMANDS =
      List.of(
          new CatalogCommand.Import(
              NOW,
              2,
              1,
              List.of(new CatalogCommand.Line(NAME, 3, 4, RestockPolicy.NEVER, 5L, DESCRIBED))),
          new CatalogCommand.Baskets(
              NOW,
              new StockMove.Page(
                  1,
                  List.of(
                      MOVE.in(new ExchangeLink(41, B, KEPT)),
                      new StockMove(
                          StockMove.Way.NONE,
                          null,
                          1,
                          List.of(),
                          null,
                          null,
                          null,
                          new StockMove.Closing("Hall", CallOffState.RUNNING, NOW))),
                  2,
                  3),
              List.of(B),
              List.of(BASKET.bringing(KEPT))),
          new CatalogCommand.Edit(
              NOW,
              A,
              "ada",
              List.of(
                  new ProductChanges.Change(
                      ProductChanges.Action.SET,
                      NAME,
                      0,
                      0,
                      null,
                      null,
                      null,
                      null,
                      TermsChange.NONE.with(DESCRIPTION))),
              true,
              NOW + 2));

  private static List<byte[]> encoded(List<CatalogCommand> commands, ProductRow product) {
    List<byte[]> all = new ArrayList<>(commands.stream().map(CatalogCommand::encode).toList());
    List<ProductRow> products = List.of(product);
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
    assertThat(Stream.of(COMMANDS, POOL_COMMANDS, SEASON_COMMANDS).flatMap(List::stream))
        .allSatisfy(
            command -> assertThat(CatalogCommand.decode(command.encode())).isEqualTo(command));
  }

  @Test
  @DisplayName("Commands, pages and the hash of a fence have the released bytes")
  void writesReleasedBytes() throws IOException {
    assertReleased("released.hex", encoded(COMMANDS, new ProductRow(NAME, -1, 1, 9, 2, 3, 4, 5)));
    assertReleased("released-pools.hex", encoded(POOL_COMMANDS, POOL));
    assertReleased("released-seasons.hex", encoded(SEASON_COMMANDS, EVENING));
  }

  private void assertReleased(String file, List<byte[]> today) throws IOException {
    try (InputStream in = requireNonNull(getClass().getResourceAsStream(file))) {
      assertThat(today.stream().map(HexFormat.of()::formatHex))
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
