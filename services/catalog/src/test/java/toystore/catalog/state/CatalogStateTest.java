package toystore.catalog.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.product.ProductChangeRow;
import toystore.catalog.product.ProductChangeTable;
import toystore.catalog.product.ProductRow;
import toystore.catalog.recovery.CatalogBackup;
import toystore.catalog.recovery.CatalogCatchUp;
import toystore.db.log.LogPosition;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Sql;
import toystore.db.storage.WriteBehind;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.HoldStatus;
import toystore.internal.message.MessageCodec;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.ProductChanges.Action;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.OrdersSince;
import toystore.replica.MissedStateFetcher;
import toystore.tests.support.random.Seeds;

class CatalogStateTest {
  private static final WriteBehind.FlushPolicy FLUSH_POLICY =
      new WriteBehind.FlushPolicy(Duration.ofMillis(10), 100, 1_000);
  private static final List<Action> ACTIONS = List.of(Action.values());
  private static final List<String> NAMES = List.of("Tux", "Fox", "Whale");

  @TempDir private Path directory = Path.of("");
  @AutoClose private Open catalog;

  /** A catalog state with its open H2 file. The test applies log entries to this state. */
  private static final class Open extends CatalogFixture {
    Open(Path file) {
      super(file, FLUSH_POLICY);
    }

    Open(Path file, OtherCatalogs otherCatalogs) {
      super(file, FLUSH_POLICY, otherCatalogs);
    }

    Hold.Answer hold(UUID id, String name, int quantity) {
      return apply(batch(List.of(new Hold(id, name, quantity, order(id))), List.of(), List.of()))
          .answers()
          .getFirst();
    }

    void settle(UUID id) {
      apply(batch(List.of(), List.of(id), List.of()));
    }

    void release(UUID id) {
      apply(batch(List.of(), List.of(), List.of(id)));
    }

    /** Applies the commands of a log up to an index, and returns their results. */
    List<CatalogCommand.Result> applyFrom(List<CatalogCommand> log, int upTo) {
      List<CatalogCommand.Result> results = new ArrayList<>();
      for (int i = (int) state.recoveredPosition().index() + 1; i <= upTo; i++) {
        results.add(apply(log.get(i)));
      }
      return results;
    }

    /** All rows of the file. */
    List<String> rows() {
      state.persist().join();
      return database.read(connection -> {
        List<String> rows = new ArrayList<>();
        for (String table :
            List.of(
                "products",
                "open_holds",
                "ended_holds",
                "product_changes",
                "requested_changes",
                "log_time",
                // Row 1 is not compared: it contains the position of the last install.
                "log_position WHERE id = 0")) {
          try (var statement = connection.createStatement();
              var found = statement.executeQuery("SELECT * FROM " + table + " ORDER BY 1")) {
            while (found.next()) {
              StringBuilder row = new StringBuilder(table);
              for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                row.append(' ').append(found.getString(i));
              }
              rows.add(row.toString());
            }
          }
        }
        return rows;
      });
    }

    Stock stock(String name) {
      return state.report().stock().stream()
          .filter(s -> s.name().equals(name))
          .findFirst()
          .orElseThrow();
    }
  }

  private static final long NOW = 1_800_000_000_000L;

  private static CatalogCommand.Change batch(
      List<Hold> holds, List<UUID> settled, List<UUID> released) {
    return new CatalogCommand.Change(NOW, holds, new Hold.Outcomes(settled, released), 0);
  }

  private static CatalogCommand.Import products(long quantity) {
    return CatalogCommand.Import.whole(
        NOW,
        NAMES.stream()
            .map(name -> new CatalogCommand.Line(name, 1599, quantity, null, null, null))
            .toList());
  }

  /** Creates a hold id in the format that leaders use, but without random bits. */
  private static UUID id(int n) {
    return new UUID((NOW + n) << 16 | 0x7000, 0x8000_0000_0000_0000L | n);
  }

  /** The order that a hold of these tests is made for. */
  private static UUID order(UUID hold) {
    return new UUID(hold.getMostSignificantBits(), ~hold.getLeastSignificantBits());
  }

  private static Hold.InDoubt inDoubt(UUID hold) {
    return new Hold.InDoubt(hold, order(hold));
  }

  private Open reopen() {
    catalog.close();
    catalog = new Open(directory.resolve("catalog"));
    return catalog;
  }

  @BeforeEach
  void firstStart() {
    catalog = new Open(directory.resolve("catalog"));
  }

  @Test
  @DisplayName("Products are imported only if the catalog has none")
  void importsOnlyIfThereAreNoProducts() {
    assertThat(catalog.state.isEmpty()).isTrue();
    catalog.apply(products(10));
    catalog.apply(products(99));

    assertThat(catalog.state.products().all())
        .extracting(ProductRow::name)
        .containsExactlyElementsOf(NAMES);
    assertThat(catalog.stock("Tux")).isEqualTo(plainStock("Tux", 1599, 10, 10, 0, 0, 1));
  }

  private static CatalogCommand.Import part(int total, int position, String... names) {
    return new CatalogCommand.Import(
        NOW,
        total,
        position,
        Stream.of(names)
            .map(name -> new CatalogCommand.Line(name, 100, 5, null, null, null))
            .toList(),
        false);
  }

  private List<String> listing() {
    return catalog.state.products().all().stream().map(ProductRow::name).toList();
  }

  @Test
  @DisplayName("A catalog is empty until the last part of its products was imported")
  void partsOfAnImportCompleteACatalog() {
    catalog.apply(part(5, 3, "D", "E"));
    catalog.apply(part(5, 1, "B", "C"));
    assertThat(reopen().state.isEmpty()).isTrue();
    catalog.apply(part(5, 0, "A"));

    assertThat(catalog.state.isEmpty()).isFalse();
    assertThat(listing()).containsExactly("A", "B", "C", "D", "E");
    assertThat(reopen().state.isEmpty()).isFalse();
    assertThat(listing()).containsExactly("A", "B", "C", "D", "E");
  }

  @Test
  @DisplayName("A catalog that began without products imports none after a restart")
  void anEmptyImportLasts() {
    catalog.apply(part(5, 3, "D", "E"));
    catalog.apply(part(0, 0));
    assertThat(reopen().state.isEmpty()).isFalse();
    assertThat(catalog.state.isJustRestored()).isFalse();
    catalog.apply(part(1, 0, "Tux"));
    assertThat(listing()).isEmpty();
  }

  @Test
  @DisplayName("An import that was interrupted is replaced by the next one")
  void anInterruptedImportIsReplaced() {
    catalog.apply(part(5, 3, "D", "E"));
    reopen();
    catalog.apply(part(3, 2, "Z"));
    catalog.apply(part(5, 1, "B", "C"));
    catalog.apply(part(5, 0, "A"));
    assertThat(catalog.state.isEmpty()).as("parts of the first import are ignored").isTrue();
    catalog.apply(part(3, 0, "X", "Y"));

    assertThat(listing()).containsExactly("X", "Y", "Z");
    assertThat(reopen().state.isEmpty()).isFalse();
    assertThat(listing()).containsExactly("X", "Y", "Z");
  }

  @Test
  @DisplayName("Products are listed in pages")
  void productsAreListedInPages() {
    catalog.apply(part(5, 0, "A", "B", "C", "D", "E"));

    assertThat(catalog.state.products().after(-1, 2)).extracting("name").containsExactly("A", "B");
    assertThat(catalog.state.products().after(1, 2)).extracting("name").containsExactly("C", "D");
    assertThat(catalog.state.products().after(3, 2)).extracting("name").containsExactly("E");
    assertThat(catalog.state.products().after(4, 2)).isEmpty();
  }

  @Test
  @DisplayName(
      "One restock changes no more products than its limit, and the next one changes the rest")
  void restocksUpToTheLimit() {
    catalog.apply(
        CatalogCommand.Import.whole(
            NOW,
            Stream.of("A", "B", "C")
                .map(n -> new CatalogCommand.Line(n, 100, 0, null, null, null))
                .toList()));

    assertThat(catalog.apply(new CatalogCommand.Restock(NOW, 7, 2)).visible())
        .containsOnlyKeys("A", "B");
    assertThat(catalog.apply(new CatalogCommand.Restock(NOW, 7, 2)).visible())
        .containsOnlyKeys("C");
  }

  @Test
  @DisplayName("A reopened file has the same state")
  void aReopenedFileHasTheSameState() {
    catalog.apply(products(10));
    catalog.hold(id(1), "Tux", 3);
    catalog.hold(id(2), "Tux", 2);
    catalog.hold(id(3), "Fox", 10);
    catalog.settle(id(1));
    Stock.Report before = catalog.state.report();

    CatalogState after = reopen().state;
    assertThat(after.report()).isEqualTo(before);
    assertThat(after.holds().openCount()).isEqualTo(2);
    assertThat(after.holds().doubtful(NOW + 1, 10)).containsExactly(inDoubt(id(2)), inDoubt(id(3)));
    assertThat(after.logTimeMs()).isEqualTo(NOW);
    assertThat(after.recoveredPosition()).isEqualTo(new LogPosition(1, 4));
    assertThat(catalog.stock("Tux")).isEqualTo(plainStock("Tux", 1599, 10, 5, 2, 3, 3));
  }

  @Test
  @DisplayName("A reopened file knows which holds have ended")
  void aReopenedFileKnowsEndedHolds() {
    catalog.apply(products(10));
    catalog.hold(id(1), "Tux", 1);
    catalog.hold(id(2), "Tux", 1);
    catalog.settle(id(1));
    catalog.release(id(2));
    assertThat(catalog.hold(id(1), "Tux", 1))
        .as("not in the file yet")
        .isEqualTo(new Hold.AlreadyEnded());

    reopen();
    assertThat(catalog.hold(id(1), "Tux", 1)).isEqualTo(new Hold.AlreadyEnded());
    assertThat(catalog.hold(id(2), "Tux", 1)).isEqualTo(new Hold.AlreadyEnded());
    assertThat(catalog.stock("Tux").held()).isZero();
  }

  @Test
  @DisplayName("The state of a hold can be read before and after its change is in the file")
  void statusOfAHold() {
    catalog.apply(products(10));
    for (int n = 1; n <= 3; n++) {
      catalog.hold(id(n), "Tux", 1);
    }
    catalog.settle(id(1));
    catalog.release(id(2));

    for (boolean restarted : List.of(false, true)) {
      Open same = restarted ? reopen() : catalog;
      assertThat(List.of(id(1), id(2), id(3), id(4)))
          .extracting(same.state.holds()::status)
          .containsExactly(
              new HoldStatus(id(1), HoldStatus.State.SETTLED, 4L),
              new HoldStatus(id(2), HoldStatus.State.RELEASED, 5L),
              new HoldStatus(id(3), HoldStatus.State.OPEN, null),
              new HoldStatus(id(4), HoldStatus.State.UNKNOWN, null));
    }
  }

  @Test
  @DisplayName("A repeated request for an open hold gets the first answer, even after a restart")
  void repeatsTheAnswerOfAnOpenHoldAfterARestart() {
    catalog.apply(products(10));
    Hold.Answer first = catalog.hold(id(1), "Tux", 4);
    catalog.hold(id(2), "Tux", 4);

    reopen();
    assertThat(catalog.hold(id(1), "Tux", 4)).isEqualTo(first);
    assertThat(catalog.stock("Tux").held()).isEqualTo(8);
  }

  @Test
  @DisplayName("A command can hold stock that the same command releases")
  void holdsWhatTheSameCommandReleases() {
    catalog.apply(products(1));
    catalog.hold(id(1), "Tux", 1);

    CatalogCommand.Result result =
        catalog.apply(
            batch(List.of(new Hold(id(2), "Tux", 1, order(id(2)))), List.of(), List.of(id(1))));
    assertThat(result.answers().getFirst()).isInstanceOf(Hold.Granted.class);
  }

  @Test
  @DisplayName("The result of a command contains the products that its answers describe")
  void aResultContainsProductsOfItsAnswers() {
    catalog.apply(products(5));
    catalog.hold(id(1), "Tux", 3);

    for (Hold hold :
        List.of(new Hold(id(1), "Tux", 3, order(id(1))), new Hold(id(2), "Tux", 4, order(id(2))))) {
      CatalogCommand.Result result = catalog.apply(batch(List.of(hold), List.of(), List.of()));
      assertThat(result.visible().get("Tux"))
          .as("after a repetition, and after a refusal")
          .isEqualTo(catalog.state.products().all().getFirst());
    }
    assertThat(
            catalog
                .apply(
                    batch(List.of(new Hold(id(3), "none", 1, order(id(3)))), List.of(), List.of()))
                .visible())
        .isEmpty();
    assertThat(catalog.apply(batch(List.of(), List.of(id(1)), List.of())).visible())
        .as("the sale of held stock is not visible to clients")
        .isEmpty();
  }

  @Test
  @DisplayName("A request changes all its products or none, and a repeated request changes nothing")
  void requestedChangesAreMadeOnce() {
    catalog.apply(products(10));
    CatalogCommand.Edit restock = edit(1, Action.RESTOCK, "Tux", "Fox");
    assertThat(catalog.apply(restock).visible()).containsOnlyKeys("Tux", "Fox");
    assertThat(reopen().apply(restock).visible()).containsOnlyKeys("Tux", "Fox");
    assertThat(catalog.apply(edit(1, Action.RESTOCK, "Tux", "Whale")).refusal())
        .as("other changes with the same id")
        .extracting(ApiProblem::code)
        .isEqualTo(422);
    assertThat(catalog.stock("Tux")).isEqualTo(plainStock("Tux", 1599, 15, 15, 0, 0, 2));

    CatalogCommand.Result refused = catalog.apply(edit(2, Action.PRICE, "Tux", "Owl"));
    assertThat(refused.refusal()).isEqualTo(new ApiProblem(404, "product not found", "Owl", null));
    assertThat(catalog.stock("Tux").priceCents()).isEqualTo(1599);
    assertThat(catalog.apply(edit(3, Action.ADD, "Tux")).refusal()).isNotNull();

    catalog.state.persist().join();
    assertThat(catalog.state.file().changesAfter(-1, Long.MAX_VALUE, 10))
        .extracting(row -> row.recorded().change().name() + " " + row.recorded().version())
        .containsExactly("Tux 2", "Fox 2");
  }

  @Test
  @DisplayName("No two products have names that differ only in upper and lower case")
  void namesDifferInMoreThanCase() {
    catalog.apply(products(5));

    assertThat(catalog.apply(edit(1, Action.ADD, "Owl", "tUX")).refusal())
        .isEqualTo(
            new ApiProblem(
                409,
                "the catalog contains 'Tux', and two names must not differ only in upper and lower"
                    + " case",
                "tUX",
                "Tux"));
    assertThat(catalog.apply(edit(2, Action.ADD, "Fuß", "FUSS")).refusal()).isNotNull();
    catalog.apply(edit(3, Action.RETIRE, "Tux"));
    assertThat(catalog.apply(edit(4, Action.ADD, "tux")).refusal()).isNotNull();
    assertThat(catalog.apply(edit(5, Action.ADD, "Tux", "Owl")).refusal()).isNull();
    assertThat(catalog.state.products().all())
        .extracting(ProductRow::name)
        .hasSize(NAMES.size() + 1)
        .contains("Tux", "Owl");
  }

  @Test
  @DisplayName("A retired product is not sold or restocked until it is added again")
  void retiredProductIsNotSold() {
    catalog.apply(products(5));
    assertThat(catalog.hold(id(1), "Tux", 5)).isInstanceOf(Hold.Granted.class);
    catalog.apply(edit(1, Action.RETIRE, "Tux"));
    // The purchase in progress is not affected.
    catalog.settle(id(1));
    assertThat(catalog.hold(id(2), "Tux", 1)).isEqualTo(new Hold.NoSuchProduct());
    assertThat(reopen().apply(new CatalogCommand.Restock(NOW, 20, 9)).visible()).isEmpty();
    assertThat(catalog.apply(edit(2, Action.PRICE, "Tux")).refusal())
        .extracting(ApiProblem::code)
        .isEqualTo(410);

    catalog.apply(edit(3, Action.ADD, "Tux"));
    assertThat(catalog.hold(id(3), "Tux", 1)).isInstanceOf(Hold.Granted.class);
    assertThat(catalog.stock("Tux")).isEqualTo(plainStock("Tux", 1799, 10, 4, 1, 5, 5));
    assertThat(catalog.state.products().all()).extracting(ProductRow::name).isEqualTo(NAMES);
  }

  @Test
  @DisplayName("Only products that are out of stock are restocked")
  void restocksOnlyWhatIsOutOfStock() {
    catalog.apply(products(5));
    catalog.hold(id(1), "Tux", 5);
    catalog.hold(id(2), "Fox", 4);
    assertThat(catalog.state.products().outOfStock(row -> row.held() > 0, 9))
        .extracting(ProductRow::name)
        .containsExactly("Tux");
    assertThat(catalog.apply(new CatalogCommand.Restock(NOW, 100, 9, true, false)).visible())
        .isEmpty();
    // The command of older versions also refills a product whose units are only held.
    CatalogCommand.Result result = catalog.apply(new CatalogCommand.Restock(NOW, 100, 9));

    assertThat(result.visible()).containsOnlyKeys("Tux");
    assertThat(catalog.stock("Tux")).isEqualTo(plainStock("Tux", 1599, 105, 100, 5, 0, 3));
    assertThat(catalog.stock("Fox").onHand()).isEqualTo(1);
    assertThat(catalog.state.products().outOfStock(row -> row.held() > 0, 9)).isEmpty();
    assertThat(catalog.state.products().outOfStock(row -> row.held() == 0, 9)).isEmpty();
    assertThat(catalog.apply(new CatalogCommand.Restock(NOW, 100, 9)).visible()).isEmpty();
  }

  @Test
  @DisplayName("Below feature level 8, a restock is the command that release 2.0.0 knows")
  void restockOfTheReleaseBefore() {
    var reserved = new ProductRow("Tux", 0, 1, 5, 0, 0, 0, 1, 5L, null, null, null, null);
    var before = CatalogCommand.Restock.atLevel(FeatureLevel.SAFE_DEFAULTS, NOW, 100, 9);

    assertThat(before).isEqualTo(new CatalogCommand.Restock(NOW, 100, 9, true, false));
    assertThat(before.refills(reserved)).isTrue();
  }

  @Test
  @DisplayName("Doubtful holds are listed oldest first, up to the limit")
  void listsDoubtfulHoldsOldestFirst() {
    catalog.apply(products(50));
    for (int i = 0; i < 5; i++) {
      catalog.apply(
          new CatalogCommand.Change(
              NOW + i, List.of(new Hold(id(i), "Tux", 1, order(id(i)))), Hold.Outcomes.NONE, 0));
    }

    assertThat(catalog.state.holds().doubtful(NOW + 3, 2))
        .containsExactly(inDoubt(id(0)), inDoubt(id(1)));
    assertThat(catalog.state.holds().doubtful(NOW + 3, 9))
        .containsExactly(inDoubt(id(0)), inDoubt(id(1)), inDoubt(id(2)));
  }

  @Test
  @DisplayName("Pruning deletes old ended holds and no others")
  void prunesOldEndedHoldsOnly() {
    catalog.apply(products(50));
    for (int i = 1; i <= 3; i++) {
      catalog.hold(id(i), "Tux", 1);
    }
    catalog.settle(id(1));
    catalog.release(id(2));
    catalog.apply(new CatalogCommand.Prune(NOW, NOW + 2));

    reopen();
    assertThat(catalog.rows())
        .filteredOn(row -> row.startsWith("ended_holds"))
        .singleElement()
        .asString()
        .contains(id(2).toString());
    assertThat(catalog.state.holds().doubtful(NOW + 1, 9)).containsExactly(inDoubt(id(3)));
  }

  @Test
  @DisplayName("A hold that was pruned is not granted again")
  void doesNotGrantAPrunedHoldAgain() {
    catalog.apply(products(50));
    Hold.Answer open = catalog.hold(id(0), "Tux", 1);
    catalog.hold(id(1), "Tux", 2);
    catalog.settle(id(1));
    catalog.apply(new CatalogCommand.Prune(NOW, NOW + 2));
    catalog.apply(new CatalogCommand.Prune(NOW, NOW + 1));
    assertThat(catalog.hold(id(1), "Tux", 2)).isEqualTo(new Hold.AlreadyEnded());

    reopen();
    assertThat(catalog.hold(id(1), "Tux", 2))
        .as("the file contains the prune horizon, which never moves back")
        .isEqualTo(new Hold.AlreadyEnded());
    assertThat(catalog.hold(id(0), "Tux", 1)).as("it is still open").isEqualTo(open);
    assertThat(catalog.hold(id(2), "Tux", 1)).isInstanceOf(Hold.Granted.class);
    assertThat(catalog.stock("Tux")).isEqualTo(plainStock("Tux", 1599, 50, 46, 2, 2, 4));
  }

  @Test
  @DisplayName("All catalogs record the same state at a fence")
  void allCatalogsKeepTheSameAtAFence() {
    catalog.apply(products(10));
    catalog.hold(id(1), "Tux", 3);
    catalog.hold(id(2), "Fox", 2);
    catalog.apply(new CatalogCommand.Fence(NOW));
    catalog.hold(id(3), "Tux", 1);
    Stock.Fenced fenced = Objects.requireNonNull(catalog.state.fenced(3));

    assertThat(fenced.openHolds()).isEqualTo(2);
    assertThat(fenced.stock().getFirst()).isEqualTo(plainStock("Tux", 1599, 10, 7, 3, 0, 2));
    assertThat(catalog.state.fenced(4)).isNull();
    try (Open other = new Open(directory.resolve("other"))) {
      other.apply(products(10));
      other.hold(id(1), "Tux", 3);
      other.hold(id(2), "Fox", 2);
      other.apply(new CatalogCommand.Fence(NOW));
      assertThat(other.state.fenced(3)).isEqualTo(fenced);
    }
  }

  @Test
  @DisplayName("The log's time never moves back")
  void theTimeOfTheLogNeverMovesBack() {
    catalog.apply(products(1));
    catalog.apply(new CatalogCommand.Restock(NOW - 5_000, 100, 9));

    assertThat(catalog.state.logTimeMs()).isEqualTo(NOW);
  }

  @Test
  @DisplayName("A command that only a newer version knows is rejected")
  void rejectsACommandOfANewerVersion() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> catalog.state.apply(new LogPosition(1, 0), new byte[] {99, (byte) 0xa0}))
        .withMessageContaining("unknown catalog command 99");
  }

  @ParameterizedTest
  @DisplayName("A file counts as damaged if a row has changed, or its rows contradict each other")
  @CsvSource({
    "open_holds, 'quantity = 2, checksum = NULL', 'Tux has 3 units held, but its open holds add up to 2'",
    "open_holds, unit_price_cents = 1, does not match its checksum",
    "products, price_cents = price_cents + 1, does not match its checksum",
    "products, name = name || 1, does not match its checksum",
    "products, position = -1 - position, does not match its checksum",
    "products, 'stocked = stocked + 1, on_hand = on_hand + 1', does not match its checksum",
    "products, version = 1, does not match its checksum",
    "products, shortfall = 1, does not match its checksum",
    "products, restock = 1, does not match its checksum",
    "products, restock = 3, the file is damaged",
    "products, customer_limit = 1, does not match its checksum",
    "products, terms = STRINGTOUTF8(name), the file is damaged",
    "products, held = held; INSERT INTO products SELECT * FROM products, has two rows",
    "products, sold = 5, the stock of Tux would not add up"
  })
  void fileWithContradictionsIsDamaged(String table, String change, String message) {
    catalog.apply(products(10));
    catalog.hold(id(1), "Tux", 3);
    catalog.state.persist().join();
    catalog
        .database
        .write(c -> {
          try (var statement = c.createStatement()) {
            // A copy of the table has no constraints.
            return statement.execute(
                "CREATE TABLE copy AS SELECT * FROM %1$s; DROP TABLE %1$s CASCADE; "
                        .formatted(table)
                    + "ALTER TABLE copy RENAME TO %1$s; UPDATE %1$s SET %2$s"
                        .formatted(table, change));
          }
        })
        .join();

    assertThatThrownBy(this::reopen)
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining(message.replace("Tux", "'Tux'"));
  }

  @Test
  @DisplayName("The products of an older release get checksums when the file is opened")
  void oldProductsGetChecksums() {
    catalog.apply(products(10));
    Stock.Report before = reopen().state.report();
    catalog.database.write(c -> Sql.update(c, "UPDATE products SET checksum = NULL")).join();
    assertThat(reopen().state.report()).isEqualTo(before);

    catalog.database.write(c -> Sql.update(c, "UPDATE products SET price_cents = 1")).join();

    assertThatThrownBy(this::reopen).isInstanceOf(DamagedFileException.class);
  }

  @Test
  @DisplayName("Encoding and decoding do not change a command")
  void commandsAreEncodedAndDecoded() {
    for (CatalogCommand command :
        List.of(
            products(7),
            batch(
                List.of(new Hold(id(1), "Käthe 🐧", 2, order(id(1)))),
                List.of(id(2)),
                List.of(id(3))),
            new CatalogCommand.Restock(NOW, 100, 9),
            edit(1, Action.ADD, "Owl"),
            new CatalogCommand.Prune(NOW, NOW - 1),
            new CatalogCommand.Fence(NOW),
            new CatalogCommand.Rename(NOW))) {
      assertThat(CatalogCommand.decode(command.encode())).isEqualTo(command);
    }
  }

  @Test
  @DisplayName("A log entry in the format of an older version is decoded")
  void decodesAChangeOfAnOlderVersion() {
    byte[] body =
        MessageCodec.toCbor(
            List.of(NOW, List.of(List.of(id(1), "Tux", 2)), List.of(List.of(id(2)), List.of())));
    byte[] command = new byte[body.length + 1];
    command[0] = 2;
    System.arraycopy(body, 0, command, 1, body.length);

    assertThat(CatalogCommand.decode(command))
        .isEqualTo(batch(List.of(new Hold(id(1), "Tux", 2, null)), List.of(id(2)), List.of()));
  }

  private static byte[] olderCommand(int kind, Object body) {
    byte[] cbor = MessageCodec.toCbor(body);
    return ByteBuffer.allocate(cbor.length + 1).put((byte) kind).put(cbor).array();
  }

  @Test
  @DisplayName("Import and Restock commands that an older version wrote are decoded")
  void decodesAnImportAndARestockOfAnOlderVersion() {
    assertThat(CatalogCommand.decode(olderCommand(1, List.of(NOW, List.of(List.of("A", 100, 5))))))
        .isEqualTo(part(1, 0, "A"));
    assertThat(CatalogCommand.decode(olderCommand(3, List.of(NOW, 100))))
        .isEqualTo(new CatalogCommand.Restock(NOW, 100, Integer.MAX_VALUE));
  }

  private void importOfAnOlderVersion(String... names) {
    Object lines = Stream.of(names).map(name -> List.of(name, 1599, 10)).toList();
    catalog.state.apply(new LogPosition(1, 0), olderCommand(1, List.of(NOW, lines)));
  }

  /** All catalogs must decide alike, even if one of them applies the entry after an upgrade. */
  @Test
  @DisplayName("Products that an older version imported are found only by their exact names")
  void entriesOfAnOlderVersionFindExactNames() {
    importOfAnOlderVersion("Tux", "Fox ");

    for (int restart = 0; restart < 2; restart++) {
      assertThat(catalog.hold(id(1), "Tux ", 5)).isEqualTo(new Hold.NoSuchProduct());
      assertThat(catalog.hold(id(2), "Fox", 5)).isEqualTo(new Hold.NoSuchProduct());
      assertThat(catalog.hold(id(3 + restart), "Fox ", 5)).isInstanceOf(Hold.Granted.class);
      reopen();
    }
  }

  @Test
  @DisplayName(
      "One log entry gives canonical names to products and holds that an older version stored")
  void productsOfAnOlderVersionGetCanonicalNames() {
    importOfAnOlderVersion("Ba\u0308r", "Tux ", "Tux", "\u00a0Fox", "Fox ");
    catalog.hold(id(1), "Ba\u0308r", 3);
    assertThat(reopen().state.products().hasOldNames()).isTrue();
    catalog.apply(new CatalogCommand.Rename(NOW));

    for (int restart = 0; restart < 2; restart++) {
      assertThat(listing())
          .as("no two products get the same name")
          .containsExactly("Bär", "Tux ", "Tux", "Fox", "Fox ");
      assertThat(catalog.state.products().hasOldNames()).isFalse();
      assertThat(catalog.stock("Bär").held()).isEqualTo(3);
      reopen();
    }
    catalog.settle(id(1));
    assertThat(catalog.hold(id(2), "Bär", 1)).isInstanceOf(Hold.Granted.class);
    assertThat(catalog.stock("Bär")).isEqualTo(plainStock("Bär", 1599, 10, 6, 1, 3, 3));
  }

  @Test
  @DisplayName("An import that an older version logged keeps names with the same canonical form")
  void anOldImportKeepsSimilarNames() {
    importOfAnOlderVersion("Tux ", "Tux", "Fox");

    assertThat(listing()).containsExactly("Tux ", "Tux", "Fox");
    assertThat(reopen().state.isEmpty()).isFalse();
  }

  @Test
  @DisplayName("An import never replaces products that were sold")
  void anImportNeverReplacesSoldProducts() {
    catalog.apply(part(3, 1, "Tux", "Fox"));
    catalog.hold(id(1), "Tux", 3);
    catalog.settle(id(1));
    reopen();
    catalog.apply(part(1, 0, "Whale"));

    assertThat(listing()).containsExactly("Tux", "Fox");
    assertThat(catalog.stock("Tux").sold()).isEqualTo(3);
    assertThat(catalog.state.isEmpty()).isFalse();
  }

  @Test
  @DisplayName("Open holds that an older version wrote have no order id, and can become doubtful")
  void migratesOpenHoldsWithoutOrderId() {
    catalog.apply(products(10));
    catalog.hold(id(1), "Tux", 3);
    reopen();
    catalog
        .database
        .write(connection -> {
          try (var statement = connection.createStatement()) {
            statement.executeUpdate("ALTER TABLE open_holds DROP COLUMN order_id, checksum");
            statement.executeUpdate(
                "ALTER TABLE log_time DROP COLUMN orders_below, followed, lease_ms, checksum");
            return statement.executeUpdate("DELETE FROM schema_version WHERE version >= 3");
          }
        })
        .join();
    Stock.Report before = catalog.state.report();

    assertThat(reopen().state.report()).isEqualTo(before);
    assertThat(catalog.state.holds().doubtful(NOW + 1, 9))
        .containsExactly(new Hold.InDoubt(id(1), null));
    catalog.hold(id(2), "Tux", 1);
    assertThat(reopen().state.holds().doubtful(NOW + 1, 9))
        .containsExactly(new Hold.InDoubt(id(1), null), inDoubt(id(2)));
  }

  @Test
  @DisplayName("A hold without an order id still has none after a restart")
  void keepsAHoldWithoutOrderId() {
    catalog.apply(products(10));
    catalog.apply(batch(List.of(new Hold(id(1), "Tux", 2, null)), List.of(), List.of()));

    assertThat(reopen().state.holds().doubtful(NOW + 1, 9))
        .containsExactly(new Hold.InDoubt(id(1), null));
  }

  @Test
  @DisplayName(
      "A crash loses unwritten changes; the replay of their entries gives the same state and"
          + " answers")
  void replayAfterACrashGivesTheSameState() throws IOException {
    long seed = Seeds.printed();
    Random random = new Random(seed);
    List<CatalogCommand> commands = randomCommands(random, 300);
    List<CatalogCommand.Result> results = new ArrayList<>();
    List<Path> crashed = new ArrayList<>();
    for (int i = 0; i < commands.size(); i++) {
      results.add(catalog.apply(commands.get(i)));
      if (i == 150 || random.nextInt(150) == 0) {
        catalog.state.persist().join();
        Path copy = directory.resolve("crash-" + i);
        Files.copy(directory.resolve("catalog.mv.db"), Path.of(copy + ".mv.db"));
        crashed.add(copy);
      }
    }
    Stock.Report expected = catalog.state.report();
    List<Hold.InDoubt> expectedHolds = catalog.state.holds().doubtful(Long.MAX_VALUE, 10_000);
    assertThat(expected.stock()).allMatch(s -> s.stocked() == s.onHand() + s.held() + s.sold());
    assertThat(crashed).isNotEmpty();

    for (Path copy : crashed) {
      try (Open replay = new Open(copy)) {
        for (int i = (int) replay.state.recoveredPosition().index() + 1; i < commands.size(); i++) {
          assertThat(replay.apply(commands.get(i))).as("seed " + seed).isEqualTo(results.get(i));
        }
        assertThat(replay.state.report()).as("seed " + seed).isEqualTo(expected);
        assertThat(replay.state.holds().doubtful(Long.MAX_VALUE, 10_000))
            .containsExactlyInAnyOrderElementsOf(expectedHolds);
      }
    }
    Map<String, Stock> again = byName(reopen().state.report());
    assertThat(again).isEqualTo(byName(expected));
  }

  @Test
  @DisplayName("An installed state equals its source, also after later entries")
  void anInstalledStateEqualsItsSource() throws IOException {
    installAndCompare(2);
  }

  @Test
  @Tag("slow")
  @DisplayName("An installed state equals its source in many more random cases")
  void manyInstalledStatesEqualTheirSources() throws IOException {
    installAndCompare(8);
  }

  private void installAndCompare(int rounds) throws IOException {
    long seed = Seeds.printed();
    Random random = new Random(seed);
    List<CatalogCommand> log = randomCommands(random, 400);
    for (int round = 0; round < rounds; round++) {
      int behind = random.nextInt(200);
      int ahead = behind + 1 + random.nextInt(150);
      int pageSize = 1 + random.nextInt(40);
      try (Open source = new Open(directory.resolve("source-" + round));
          Open follower =
              new Open(directory.resolve("follower-" + round), from(source.state, pageSize))) {
        source.applyFrom(log, ahead);
        source.state.persist().join();
        follower.applyFrom(log, behind - 1);

        LogPosition reached = follower.state.install("catalog-3");
        assertThat(reached).as("seed " + seed).isEqualTo(new LogPosition(1, ahead));
        // These entries arrive late: the installed state already contains their effects.
        for (int late = behind; late <= ahead; late += 7) {
          follower.state.apply(new LogPosition(1, late), log.get(late).encode());
          follower.state.skip(new LogPosition(1, late));
        }
        assertThat(follower.rows()).as("seed " + seed).isEqualTo(source.rows());
        assertThat(follower.applyFrom(log, log.size() - 1))
            .as("seed " + seed)
            .isEqualTo(source.applyFrom(log, log.size() - 1));
        assertThat(follower.rows()).as("seed " + seed).isEqualTo(source.rows());
      }
    }
  }

  @Test
  @DisplayName("Encoding and decoding do not change a page of missed state")
  void pagesAreEncodedAndDecoded() throws IOException {
    catalog.applyFrom(randomCommands(new Random(3), 100), 99);
    catalog.state.persist().join();
    EndedHoldKey start = EndedHoldKey.after(-1);
    CatalogPage part = catalog.state.file().missedAfter(start, 2);
    CatalogPage whole = catalog.state.file().missedAfter(start, 10_000);

    assertThat(part.complete()).isFalse();
    assertThat(whole.complete()).isTrue();
    for (CatalogPage page : List.of(part, whole)) {
      assertThat(MessageCodec.fromCbor(MessageCodec.toCbor(page), CatalogPage.class))
          .isEqualTo(page);
    }
  }

  @Test
  @DisplayName("An empty catalog is filled from another one")
  void fillsAnEmptyCatalog() throws IOException {
    List<CatalogCommand> log = randomCommands(new Random(1), 200);
    catalog.applyFrom(log, 199);
    catalog.state.persist().join();
    try (Open fresh = new Open(directory.resolve("fresh"), from(catalog.state, 10))) {
      fresh.state.install("catalog-3");

      assertThat(fresh.rows()).isEqualTo(catalog.rows());
      assertThat(fresh.state.report()).isEqualTo(catalog.state.report());
    }
  }

  @Test
  @DisplayName("A catalog that joins also gets the entry that the other one has just applied")
  void sendsWhatItHasNotWrittenYet() throws IOException {
    WriteBehind.FlushPolicy never = new WriteBehind.FlushPolicy(Duration.ofDays(1), 100, 1_000);
    LogPosition noOp = new LogPosition(1, 7);
    try (CatalogFixture leader = new CatalogFixture(directory.resolve("leader"), never);
        Open joining =
            new Open(
                directory.resolve("joining"),
                from(leader.state, (_, after) -> CatalogCatchUp.page(leader.state, after)))) {
      leader.state.skip(noOp);

      assertThat(joining.state.install("catalog-3")).isEqualTo(noOp);
    }
  }

  @Test
  @DisplayName("An interrupted install changes nothing, whether the catalog restarts or continues")
  void anInterruptedInstallChangesNothing() throws IOException {
    long seed = Seeds.printed();
    Random random = new Random(seed);
    List<CatalogCommand> log = randomCommands(random, 300);
    catalog.applyFrom(log, 250);
    catalog.state.persist().join();
    int behind = 20 + random.nextInt(50);
    try (Open expected = new Open(directory.resolve("expected"))) {
      expected.applyFrom(log, behind);
      Path file = directory.resolve("follower");
      int[] fetched = new int[1];
      OtherCatalogs interrupted =
          from(
              catalog.state,
              (leader, after) -> {
                // Some seeds leave only a few ended holds, so the pages are small.
                if (++fetched[0] == 3) {
                  throw new IOException("the leader died");
                }
                return catalog.state.file().missedAfter(after, 1);
              });
      try (Open follower = new Open(file, interrupted)) {
        follower.applyFrom(log, behind);
        assertThatThrownBy(() -> follower.state.install("catalog-3")).hasMessage("the leader died");
        assertThat(follower.state.report()).isEqualTo(expected.state.report());
        assertThat(follower.rows())
            .as("some pages were written")
            .hasSizeGreaterThan(expected.rows().size());
        assertThat(follower.applyFrom(log, behind + 40))
            .as("seed " + seed)
            .isEqualTo(expected.applyFrom(log, behind + 40));
      }
      try (Open restarted = new Open(file)) {
        assertThat(restarted.rows()).as("seed " + seed).isEqualTo(expected.rows());
      }
    }
  }

  @Test
  @DisplayName("An install keeps the changes of entries that are applied while it runs")
  void keepsEntriesAppliedDuringAnInstall() throws IOException {
    List<CatalogCommand> log = randomCommands(new Random(7), 300);
    catalog.applyFrom(log, 100);
    catalog.state.persist().join();
    List<Open> follower = new ArrayList<>();
    OtherCatalogs overtakenByTheLog =
        from(
            catalog.state,
            (leader, after) -> {
              follower
                  .getFirst()
                  .applyFrom(log, (int) follower.getFirst().state.recoveredPosition().index() + 9);
              return catalog.state.file().missedAfter(after, 5);
            });
    try (Open late = new Open(directory.resolve("late"), overtakenByTheLog)) {
      follower.add(late);
      late.applyFrom(log, 40);
      LogPosition reached = late.state.install("catalog-3");

      assertThat(reached.index()).isEqualTo(Math.max(100, late.state.recoveredPosition().index()));
      catalog.applyFrom(log, (int) reached.index());
      assertThat(late.rows()).isEqualTo(catalog.rows());
    }
  }

  /** The requests 0 to 3, each followed by a restock. The journal has begun. */
  private static List<CatalogCommand> editsAndRestocks() {
    var none = new StockMove(StockMove.Way.NONE, null, 0, List.of(), null, null);
    List<CatalogCommand> log = new ArrayList<>(List.of(products(1)));
    log.add(
        new CatalogCommand.Baskets(
            NOW, new StockMove.Page(0, List.of(none), 1), List.of(), List.of()));
    for (int request = 0; request < 4; request++) {
      var all = new ProductChanges.Change(Action.ADJUST, "Tux", 0, -1);
      log.add(
          new CatalogCommand.Edit(
              NOW, id(1_000_000 + request), "ada", List.of(all), false, null, false, null, false));
      log.add(new CatalogCommand.Restock(NOW, 1, 1));
    }
    return log;
  }

  @ParameterizedTest(name = "fails after {0} pages")
  @ValueSource(ints = {2, Integer.MAX_VALUE})
  @DisplayName("An install writes the history page by page, which counts only once it is complete")
  void installsTheHistoryInPages(int pages) throws IOException {
    List<CatalogCommand> log = editsAndRestocks();
    catalog.applyFrom(log, log.size() - 1);
    catalog.state.persist().join();
    List<Open> follower = new ArrayList<>();
    OtherCatalogs leader = from(catalog.state, 5);
    OtherCatalogs watched =
        new OtherCatalogs() {
          @Override
          public CatalogPage fetch(String member, EndedHoldKey after) throws IOException {
            return leader.fetch(member, after);
          }

          @Override
          public List<ProductChangeRow> changes(String member, long after, long maxLogIndex)
              throws IOException {
            assertThat(follower.getFirst().state.file().changesAfter(-1, maxLogIndex, 99))
                .hasSize((int) after + 1);
            if (after + 1 == 2L * pages) {
              throw new IOException("planted");
            }
            return leader.changes(member, after, maxLogIndex);
          }
        };
    Path file = directory.resolve("late");
    if (pages < Integer.MAX_VALUE) {
      try (Open late = new Open(file, watched)) {
        follower.add(late);
        assertThatThrownBy(() -> late.state.install("catalog-3")).hasMessage("planted");
        late.applyFrom(log, 2);
        late.state.persist().join();
      }
    }
    try (Open late = new Open(file, watched)) {
      follower.add(late);
      if (pages < Integer.MAX_VALUE) {
        assertThat(late.state.file().changesAfter(-1, Long.MAX_VALUE, 99)).hasSize(1);
      } else {
        var _ = late.state.install("catalog-3");
      }
      // The repetition has no effect, and the new request gets the next number.
      log.addAll(List.of(log.get(2), edit(9, Action.PRICE, "Tux")));
      late.applyFrom(log, log.size() - 1);
      catalog.applyFrom(log, log.size() - 1);
      assertThat(late.rows()).isEqualTo(catalog.rows());
      assertThat(late.state.file().changesAfter(0, Long.MAX_VALUE, 99))
          .filteredOn(row -> !row.changeId().equals(ProductChanges.AUTOMATIC))
          .map(row -> row.recorded().number())
          .containsExactly(2L, 4L, 6L, 8L);
    }
  }

  @Test
  @DisplayName("A start reads no automatic restock")
  void passesOverAutomaticRestocks() {
    List<CatalogCommand> log = editsAndRestocks();
    catalog.applyFrom(log, log.size() - 1);
    // The file is that of the previous schema, and nobody can decode its automatic rows.
    String sql =
        """
        DROP TABLE IF EXISTS requested_changes;
        DELETE FROM schema_version WHERE version = 7;
        UPDATE product_changes SET action = 99 WHERE user_name = '(automatic)'
        """;
    reopen().database.write(c -> c.createStatement().execute(sql)).join();

    reopen().apply(log.get(2));
    catalog.apply(edit(9, Action.PRICE, "Tux"));
    catalog.state.persist().join();
    assertThat(
            catalog.database.<List<ProductChangeRow>>read(
                c -> ProductChangeTable.requestedAfter(c, 2, 3)))
        .map(row -> row.recorded().number())
        .containsExactly(4L, 6L, 8L);
  }

  /** Another catalog, which sends its state in pages. */
  static OtherCatalogs from(CatalogState source, int pageSize) {
    return from(source, (leader, after) -> source.file().missedAfter(after, pageSize));
  }

  private static OtherCatalogs from(
      CatalogState source, MissedStateFetcher.Source<EndedHoldKey, CatalogPage> pages) {
    return new OtherCatalogs() {
      @Override
      public CatalogPage fetch(String member, EndedHoldKey after) throws IOException {
        return pages.fetch(member, after);
      }

      @Override
      public List<ProductChangeRow> changes(String member, long after, long maxLogIndex)
          throws IOException {
        CatalogCatchUp.Changes page =
            new CatalogCatchUp.Changes(source.file().changesAfter(after, maxLogIndex, 2));
        return MessageCodec.fromCbor(MessageCodec.toCbor(page), CatalogCatchUp.Changes.class)
            .rows();
      }
    };
  }

  private static CatalogCommand.Edit edit(int request, Action action, String... names) {
    return new CatalogCommand.Edit(
        NOW,
        id(1_000_000 + request),
        "ada",
        Stream.of(names).map(name -> new ProductChanges.Change(action, name, 1799, 5)).toList(),
        false,
        null,
        false,
        null,
        false);
  }

  private static Map<String, Stock> byName(Stock.Report report) {
    return report.stock().stream().collect(Collectors.toMap(Stock::name, s -> s));
  }

  private static List<CatalogCommand> randomCommands(Random random, int count) {
    List<CatalogCommand> commands = new ArrayList<>();
    commands.add(products(20));
    int made = 0;
    while (commands.size() < count) {
      if (random.nextInt(15) == 0) {
        commands.add(new CatalogCommand.Restock(NOW + commands.size(), 20, 1 + random.nextInt(3)));
        continue;
      }
      if (random.nextInt(10) == 0) {
        // Some requests are repeated, and some contain a change that is impossible.
        Action action = ACTIONS.get(random.nextInt(ACTIONS.size()));
        int product = random.nextInt(NAMES.size() + 3);
        String name = product < NAMES.size() ? NAMES.get(product) : "New " + product;
        commands.add(edit(random.nextInt(count), action, name));
        continue;
      }
      if (random.nextInt(25) == 0) {
        commands.add(new CatalogCommand.Prune(NOW + commands.size(), NOW + made / 2));
        continue;
      }
      List<Hold> holds = new ArrayList<>();
      for (int i = random.nextInt(4); i > 0; i--) {
        int n = random.nextInt(5) == 0 && made > 0 ? random.nextInt(made) : made++;
        // A repeated hold asks for the same product and quantity.
        holds.add(new Hold(id(n), NAMES.get(n % NAMES.size()), 1 + n % 5, order(id(n))));
      }
      List<UUID> settled = new ArrayList<>();
      List<UUID> released = new ArrayList<>();
      for (int i = random.nextInt(4); i > 0; i--) {
        (random.nextBoolean() ? settled : released).add(id(random.nextInt(made + 1)));
      }
      commands.add(
          new CatalogCommand.Change(
              NOW + commands.size(), holds, new Hold.Outcomes(settled, released), 0));
    }
    return commands;
  }

  private static OrdersSince.Sale sale(long number, UUID hold, String name, int quantity) {
    return new OrdersSince.Sale(number, hold, name, quantity, 1599, 40);
  }

  private CatalogCommand.Result account(OrdersSince.Sale... sales) {
    return catalog.apply(new CatalogCommand.Account(NOW, List.of(sales), 9));
  }

  @Test
  @DisplayName("An order whose hold was never made reduces the stock exactly once")
  void accountsForAnOrderWithoutHold() {
    catalog.apply(products(10));
    assertThat(account(sale(8, id(1), "Tux", 3)).unknown()).containsExactly(id(1));
    // Clients have seen version 40 of the product; they must see a later one now.
    Stock sold = plainStock("Tux", 1599, 10, 7, 0, 3, 41);
    assertThat(catalog.stock("Tux")).isEqualTo(sold);
    assertThat(account(sale(8, id(1), "Tux", 3)).unknown()).isEmpty();
    catalog.settle(id(1));
    assertThat(catalog.stock("Tux")).isEqualTo(sold);
    assertThat(catalog.hold(id(1), "Tux", 1)).isEqualTo(new Hold.AlreadyEnded());

    account(sale(8, id(1), "Tux", 3));
    assertThat(reopen().state.ordersBelow()).isEqualTo(9);
    assertThat(account(sale(8, id(1), "Tux", 3)).unknown()).isEmpty();
    assertThat(catalog.stock("Tux")).isEqualTo(sold);
  }

  @Test
  @DisplayName("Only Account lowers ordersBelow, which keeps the lower value after a restart")
  void theNumberOfAccountedOrdersCanGoDown() {
    for (long below : new long[] {9, 4}) {
      catalog.apply(new CatalogCommand.Change(NOW, List.of(), Hold.Outcomes.NONE, below));
      assertThat(reopen().state.ordersBelow()).isEqualTo(9);
    }
    catalog.apply(new CatalogCommand.Account(NOW, List.of(), 3));
    assertThat(reopen().state.ordersBelow()).isEqualTo(3);
  }

  @Test
  @DisplayName("Accounting for an order settles its hold, unless the hold has already ended")
  void accountsForOrdersWithHolds() {
    catalog.apply(products(10));
    catalog.hold(id(1), "Tux", 3);
    catalog.hold(id(2), "Tux", 2);
    catalog.settle(id(2));
    assertThat(account(sale(0, id(1), "Tux", 3), sale(1, id(2), "Tux", 2)).unknown()).isEmpty();
    assertThat(catalog.stock("Tux")).isEqualTo(plainStock("Tux", 1599, 10, 5, 0, 5, 3));
  }

  @Test
  @DisplayName(
      "If an order contains more than is on hand, the missing units are counted as newly stocked")
  void accountsForMoreThanIsOnHand() {
    catalog.apply(products(10));
    catalog.hold(id(1), "Tux", 8);
    account(sale(0, id(2), "Tux", 7), sale(1, id(3), "unknown", 4));
    assertThat(catalog.stock("Tux")).isEqualTo(plainStock("Tux", 1599, 15, 0, 8, 7, 41));
    assertThat(catalog.stock("unknown")).isEqualTo(plainStock("unknown", 1599, 4, 0, 0, 4, 41));
    catalog.settle(id(1));
    assertThat(reopen().stock("Tux").sold()).isEqualTo(15);
  }

  @Test
  @DisplayName("The length of leases counts only in its leader's term, and outlasts a restart")
  void lengthOfLeasesIsStored() {
    catalog.apply(new CatalogCommand.LeaseLength(NOW, 1, 1_000));
    catalog.apply(new CatalogCommand.LeaseLength(NOW, 2, 300));

    assertThat(reopen().state.leaseMs()).isEqualTo(1_000);
    CatalogPage missed = catalog.state.file().missedAfter(EndedHoldKey.after(-1), 9);
    assertThat(missed.time().leaseMs()).isEqualTo(1_000);
  }

  @Test
  @DisplayName("The end of all leases counts only in the term of the leader that has ended them")
  void endedLeasesCountInTheirTerm() {
    catalog.apply(new CatalogCommand.Leases(NOW, 2));
    assertThat(catalog.state.leasesEnded()).isFalse();
    catalog.apply(new CatalogCommand.Leases(NOW, 1));
    assertThat(catalog.state.leasesEnded()).isTrue();
    catalog.apply(CatalogCommand.Leases.possible(NOW));
    assertThat(catalog.state.leasesEnded()).isFalse();
  }

  @Test
  @DisplayName(
      "Settling a hold that was never made changes nothing, and the hold is reported as unknown")
  void reportsUnknownSettledHolds() {
    catalog.apply(products(10));
    catalog.hold(id(1), "Tux", 3);
    CatalogCommand.Result result =
        catalog.apply(batch(List.of(), List.of(id(1), id(2)), List.of()));
    assertThat(result.unknown()).containsExactly(id(2));
    assertThat(catalog.stock("Tux")).isEqualTo(plainStock("Tux", 1599, 10, 7, 0, 3, 2));
  }

  @Test
  @DisplayName("A catalog that is restored from a backup accounts for exactly the orders in it")
  void restoresABackup() throws IOException {
    // These changes need two pages.
    List<ProductChanges.Recorded> changes = new ArrayList<>();
    List<ProductChangeLine> lines = new ArrayList<>();
    for (int n = 0; n < 1_001; n++) {
      var retire = new ProductChanges.Change(Action.RETIRE, "Owl", 0, 0);
      changes.add(new ProductChanges.Recorded(n, NOW, "ada", retire, 3, false));
      lines.add(
          new ProductChangeLine(
              n, NOW, "ada", "retire", "Owl", 0, 0, 3, null, null, null, null, null, null, null));
    }
    BackupFiles.writeManifest(
        directory,
        new BackupManifest(
            BackupManifest.FORMAT,
            "2026-12-23T04:10:05Z",
            "toystore",
            new BackupManifest.Orders(25, "00", 30, List.of()),
            BackupFiles.writeProducts(
                directory,
                List.of(
                    plainStock("Tux", 1599, 100, 76, 0, 24, 9),
                    new Stock("Owl", 299, 7, 6, 0, 1, 3, true, null, null, null, null, null),
                    plainStock("Fox", 99, 5, 5, 0, 0, 1)),
                20),
            ChangesFile.write(directory, last -> last < 0 ? lines : List.of()),
            null,
            null,
            null));
    try (Open restored = new Open(directory.resolve("restored"), new CatalogBackup(directory))) {
      assertThat(restored.state.install("the backup")).isEqualTo(new LogPosition(1, 20));

      assertThat(restored.state.isEmpty()).isFalse();
      assertThat(restored.state.ordersBelow()).isEqualTo(25);
      assertThat(restored.state.report().stock())
          .containsExactly(
              plainStock("Tux", 1599, 100, 76, 0, 24, 9 + CatalogBackup.VERSIONS_AFTER_BACKUP),
              new Stock(
                  "Owl",
                  299,
                  7,
                  6,
                  0,
                  1,
                  4 + CatalogBackup.VERSIONS_AFTER_BACKUP,
                  true,
                  null,
                  null,
                  null,
                  null,
                  null),
              plainStock("Fox", 99, 5, 5, 0, 0, 1 + CatalogBackup.VERSIONS_AFTER_BACKUP));
      assertThat(restored.state.file().changesAfter(-1, 20, 2_000))
          .extracting(ProductChangeRow::recorded)
          .isEqualTo(changes);

      // Another restore of this backup, at another time, gets other versions.
      restored.state.apply(new LogPosition(2, 21), new CatalogCommand.Fence(NOW).encode());
      restored.state.apply(new LogPosition(2, 22), new CatalogCommand.Fence(NOW + 5).encode());
      assertThat(restored.state.report().stock())
          .extracting(Stock::version)
          .containsOnly(NOW * 1_000);
    }
  }

  @Test
  @DisplayName("A reader of the edits has each row as it is, apart from sales, which edit nothing")
  void editsKeepACopyCurrent() {
    long seed = Long.getLong("seed", System.nanoTime());
    System.out.println("editsKeepACopyCurrent: -Dseed=" + seed);
    CatalogState state = catalog.state;
    CatalogEdits copy = state.products().editsAfter(id(0), -1);
    for (CatalogCommand command : randomCommands(new Random(seed), 300)) {
      var _ = catalog.apply(command);
      CatalogEdits next = state.products().editsAfter(id(0), copy.mark().edits());
      if (command instanceof CatalogCommand.Change) {
        assertThat(next.rows()).isEmpty();
        assertThat(next.mark()).isEqualTo(copy.mark());
      }
      copy = copy.then(next);
      assertThat(copy.rows())
          .usingRecursiveFieldByFieldElementComparatorIgnoringFields(
              "onHand", "held", "sold", "reserved", "version")
          .isEqualTo(state.report().stock());
    }
    assertThat(copy.mark().changes()).isPositive();
  }

  private static Stock plainStock(
      String name, long cents, long stocked, long onHand, long held, long sold, long version) {
    return new Stock(
        name, cents, stocked, onHand, held, sold, version, false, null, null, null, null, null);
  }
}
