package toystore.sales.order.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.catchup.OrderPageCodec;
import toystore.protocol.api.Basket;
import toystore.protocol.backup.BackupManifest;
import toystore.protocol.backup.JournalFile;
import toystore.protocol.checkout.BasketHold;
import toystore.protocol.checkout.BoughtOrder;
import toystore.protocol.checkout.CheckoutAnswer;
import toystore.protocol.checkout.CheckoutRequest;
import toystore.protocol.checkout.CheckoutStep;
import toystore.protocol.codec.CborWriter;
import toystore.protocol.codec.Json;
import toystore.protocol.journal.JournalChain;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.token.StoredToken;
import toystore.protocol.token.TokenChange;
import toystore.sales.order.feed.FeedGaps;
import toystore.sales.order.feed.FeedReader;

/**
 * The classes of release ad13d045 wrote {@code released-journal.txt} from these commands, which
 * make every kind of record that the release has. Each line begins with what it shows.
 */
class ReleasedJournalBytesTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final List<Basket.Line> LINES =
      List.of(new Basket.Line("Bär, \"🧸\"", 3), new Basket.Line("Tux", 1));

  private final Path directory;
  private final InstantLog replicated;
  private final OrderLog log;
  private final List<String> lines = new ArrayList<>();

  private long timeMs = NOW;
  private long ids;

  ReleasedJournalBytesTest(@TempDir Path directory) {
    this.directory = directory;
    replicated = new InstantLog(directory);
    log = replicated.state();
  }

  @Test
  @DisplayName("Commands, records, tables, pages, the feed and a backup have the released bytes")
  void keepsReleasedBytes() throws Exception {
    try (replicated;
        InputStream in = requireNonNull(getClass().getResourceAsStream("released-journal.txt"))) {
      assertThat(run())
          .containsExactlyElementsOf(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }

  private List<String> run() throws Exception {
    makeEveryKindOfRecord();
    log.persist().join();
    long count = log.journal().count();
    List<JournalRecord> records = log.journal().page(0, count);
    records.forEach(record -> show("record", CborWriter.bytes(record)));
    lines.add("sizes " + records.stream().map(JournalRecord::bytes).toList());
    show("moves", MessageCodec.toCbor(log.journal().moves(0, count)));
    OrderPage page = log.missedAfter(new OrderPage.Key(0, 0, count - 2), 100);
    show("page", OrderPageCodec.encode(page));
    assertThat(OrderPageCodec.decode(OrderPageCodec.encode(page))).isEqualTo(page);
    new FeedReader(log, new FeedGaps(log.journal()), null)
        .next(100)
        .forEach(event -> lines.add("event " + new String(Json.toJson(event), UTF_8)));
    lines.addAll(replicated.database().read(ReleasedJournalBytesTest::rows));

    BackupManifest.Journal stated =
        JournalFile.write(directory, count, _ -> records, new JournalChain());
    try (InputStream in =
            new GZIPInputStream(Files.newInputStream(directory.resolve(stated.name())));
        JournalFile file = new JournalFile(directory, stated)) {
      new String(in.readAllBytes(), UTF_8).lines().forEach(line -> lines.add("backup " + line));
      assertThat(file.nextPage()).isEqualTo(records);
    }
    return lines;
  }

  private void makeEveryKindOfRecord() {
    expire();
    UUID paid = reserve("ann", "cart 1");
    sell(new CheckoutRequest.Extend(id(), paid, 90), null);
    sell(new CheckoutRequest.Extend(id(), paid, 1), null);
    sell(new CheckoutRequest.Confirm(paid, false), null);
    sell(new CheckoutRequest.Release(reserve(null, null)), null);
    UUID late = reserve("bob", null);
    UUID refunded = reserve(null, "cart 2");
    timeMs += 60_000;
    expire(7L, 8L);
    sell(new CheckoutRequest.Retake(late), held(2));
    sell(new CheckoutRequest.Confirm(refunded, false), null);
    sell(new CheckoutRequest.Purchase(id(), LINES.getLast(), "ann"), held(1));
    for (boolean restock : List.of(true, false)) {
      var bought =
          new BoughtOrder(requireNonNull(log.lookup().byNumber(0)).sale(), restock ? "ann" : null);
      var cancel = new CheckoutRequest.Cancel(id(), 0, 1, restock, restock ? null : "broken");
      commit(
          new OrderLogCommand.Sell(
              timeMs, NOW + 7, List.of(new CheckoutStep(cancel, null, bought)), List.of()));
    }
    var token = new StoredToken("shop", "sell", "2026-12-24", "0f".repeat(32), null);
    var changes =
        List.of(
            new TokenChange(id(), null, 0, List.of(token)),
            new TokenChange(id(), "shop", 5_000, List.of()));
    commit(new OrderLogCommand.ChangeTokens(timeMs, NOW + 7, changes));
    reserve("ann", null);
    log.persist().join();
    log.markRestored(log.applied());
    reserve(null, null);
  }

  private UUID id() {
    return new UUID(0x01a216e7597e7001L, 0x8203040506070000L + 256 * ++ids);
  }

  private CheckoutStep.Held held(int count) {
    var terms = List.of(new BasketHold.Terms(1599, ids, 9), new BasketHold.Terms(5, 2, 0));
    return new CheckoutStep.Held(id(), NOW, id(), terms.subList(0, count));
  }

  private UUID reserve(@Nullable String customer, @Nullable String reference) {
    var create = new CheckoutRequest.Create(id(), LINES, customer, reference, 60, 4802L, false);
    return ((CheckoutAnswer.Done) sell(create, held(2)).getFirst()).checkout().id();
  }

  private void expire(Long... due) {
    commit(new OrderLogCommand.Sell(timeMs, NOW + 7, List.of(), List.of(due)));
  }

  private List<?> sell(CheckoutRequest request, CheckoutStep.@Nullable Held held) {
    return commit(
        new OrderLogCommand.Sell(
            timeMs, NOW + 7, List.of(new CheckoutStep(request, held, null)), List.of()));
  }

  private List<?> commit(OrderLogCommand command) {
    show("command", command.encode());
    assertThat(OrderLogCommand.decode(command.encode())).isEqualTo(command);
    return (List<?>) replicated.submit(command.encode()).join().result();
  }

  private void show(String what, byte[] bytes) {
    lines.add(what + " " + HexFormat.of().formatHex(bytes));
  }

  private static List<String> rows(Connection connection) throws SQLException {
    List<String> rows = new ArrayList<>();
    for (String query :
        List.of(
            "open_checkouts ORDER BY number",
            "ended_checkouts ORDER BY number",
            "journal_orders ORDER BY number",
            "journal_values ORDER BY name",
            "journal_lists ORDER BY _ROWID_")) {
      try (Statement statement = connection.createStatement();
          ResultSet found = statement.executeQuery("SELECT * FROM " + query)) {
        while (found.next()) {
          StringBuilder row = new StringBuilder(query.substring(0, query.indexOf(' ')));
          for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
            row.append(' ').append(found.getString(i));
          }
          rows.add(row.toString());
        }
      }
    }
    return rows;
  }
}
