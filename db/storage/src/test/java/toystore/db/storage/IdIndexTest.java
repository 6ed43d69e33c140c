package toystore.db.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.db.storage.TestSchemas.execute;

import java.nio.IntBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdIndexTest {
  private record Row(long number, UUID id) {}

  private static final BulkInsert<Row> INSERT =
      new BulkInsert<>(
          "ids",
          "number, id",
          (insert, first, row) -> {
            insert.setLong(first, row.number());
            insert.setObject(first + 1, row.id());
          });

  private static final class Table implements IdIndex.Rows<Row> {
    int rowsRead;
    long failsAt = Long.MAX_VALUE;

    @Override
    public List<Row> from(Connection connection, long position, int limit) throws SQLException {
      if (position >= failsAt) {
        throw new SQLException("crash");
      }
      List<Row> rows = new ArrayList<>();
      try (PreparedStatement select =
          connection.prepareStatement(
              "SELECT number, id FROM ids WHERE number >= ? ORDER BY number LIMIT ?")) {
        select.setLong(1, position);
        select.setInt(2, limit);
        try (ResultSet found = select.executeQuery()) {
          while (found.next()) {
            rows.add(new Row(found.getLong(1), found.getObject(2, UUID.class)));
          }
        }
      }
      rowsRead += rows.size();
      return rows;
    }

    @Override
    public @Nullable Row at(Connection connection, long position) throws SQLException {
      return from(connection, position, 1).stream()
          .filter(row -> row.number() == position)
          .findFirst()
          .orElse(null);
    }

    @Override
    public long positionOf(Row row) {
      return row.number();
    }

    @Override
    public UUID idOf(Row row) {
      return row.id();
    }
  }

  private final Path file;
  private final Random random;
  private final Table table = new Table();
  private final List<Row> written = new ArrayList<>();
  private final Map<UUID, List<Row>> model = new HashMap<>();
  @AutoClose private Database database;
  private IdIndex<Row> index;

  IdIndexTest(@TempDir Path directory) {
    long seed = Long.getLong("seed", System.nanoTime());
    System.out.println("IdIndexTest: -Dseed=" + seed);
    random = new Random(seed);
    file = directory.resolve("ids");
    database = open(file);
    index = IdIndex.open(database, "hashes", table);
  }

  private static Database open(Path file) {
    Migrations schema = new Migrations(IdIndexTest.class, List.of("ids.sql"));
    return Database.open(file, schema, new Database.Sizes(1024, 1), _ -> {});
  }

  private void reopen() {
    database.close();
    database = open(file);
    table.rowsRead = 0;
    index = IdIndex.open(database, "hashes", table);
  }

  private UUID newId() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  private List<UUID> newIds(int count) {
    return Stream.generate(this::newId).limit(count).toList();
  }

  private void write(List<UUID> ids, boolean crash) {
    List<Row> rows =
        IntStream.range(0, ids.size())
            .mapToObj(i -> new Row((long) written.size() + i, ids.get(i)))
            .toList();
    database
        .write(transaction -> {
          INSERT.write(transaction, rows);
          index.add(transaction, rows);
          if (crash) {
            throw new SQLException("crash");
          }
          return true;
        })
        .join();
    index.committed();
    written.addAll(rows);
    rows.forEach(row -> model.computeIfAbsent(row.id(), _ -> new ArrayList<>()).add(row));
  }

  private List<Row> find(UUID id, long from, int limit) {
    return database.read(connection -> index.find(connection, id, from, limit));
  }

  private boolean leadsTo(Row row) {
    return database.read(connection -> index.isFirstMatch(connection, row));
  }

  private void assertFindsLikeTheModel(UUID id) {
    long from = random.nextBoolean() ? 0 : random.nextLong(written.size() + 2);
    int limit = 1 + random.nextInt(5);
    List<Row> all = model.getOrDefault(id, List.of());
    assertThat(find(id, from, limit))
        .isEqualTo(all.stream().filter(row -> row.number() >= from).limit(limit).toList());
    assertThat(all.isEmpty() || index.mayContain(id)).isTrue();
    all.stream()
        .limit(2)
        .forEach(row -> assertThat(leadsTo(row)).isEqualTo(row.equals(all.getFirst())));
  }

  @Test
  @DisplayName("The index finds what a map finds, after any writes, failed writes and restarts")
  void agreesWithAMap() {
    List<UUID> frequent = newIds(20);
    for (int step = 0; step < 30; step++) {
      int toEndOfBlock = IdIndex.BLOCK_IDS - written.size() % IdIndex.BLOCK_IDS;
      int count = random.nextBoolean() ? toEndOfBlock : 1 + random.nextInt(3_000);
      List<UUID> ids =
          newIds(count).stream()
              .map(id -> random.nextInt(20) == 0 ? frequent.get(random.nextInt(20)) : id)
              .toList();
      boolean crash = step > 0 && random.nextInt(4) == 0;
      if (crash) {
        assertThatThrownBy(() -> write(ids, true)).hasRootCauseMessage("crash");
      } else {
        write(ids, false);
      }
      if (crash || random.nextInt(4) == 0) {
        reopen();
        assertThat(table.rowsRead).isEqualTo(written.size() % IdIndex.BLOCK_IDS);
      }
      for (int i = 0; i < 20; i++) {
        assertFindsLikeTheModel(frequent.get(i));
        assertFindsLikeTheModel(ids.get(random.nextInt(count)));
        assertFindsLikeTheModel(written.get(random.nextInt(written.size())).id());
      }
    }
    assertThat(written).allMatch(row -> index.mayContain(row.id()));
    assertThat(newIds(10_000).stream().filter(index::mayContain).count()).isLessThan(20);
  }

  @Test
  @DisplayName("Two ids with the same hash are told apart")
  void tellsCollisionsApart() {
    Map<Integer, UUID> byHash = new HashMap<>();
    UUID first = null;
    UUID second = newId();
    while (first == null) {
      second = newId();
      first = byHash.put(index.hash(second), second);
    }
    write(List.of(first), false);
    assertThat(index.mayContain(second)).isTrue();
    assertThat(find(second, 0, 1)).isEmpty();

    write(List.of(second), false);
    assertThat(find(second, 0, 1)).containsExactly(new Row(1, second));
    assertThat(written).allMatch(this::leadsTo);
  }

  @Test
  @Tag("slow")
  @DisplayName("An interrupted build of the index continues where it was")
  void continuesABuild() {
    write(newIds(70_000), false);
    execute(database, "DELETE FROM hashes");
    table.failsAt = 67_000;
    assertThatThrownBy(this::reopen).hasRootCauseMessage("crash");

    table.failsAt = Long.MAX_VALUE;
    reopen();
    assertThat(table.rowsRead).isLessThan(5_000);
    assertThat(written).allMatch(row -> index.mayContain(row.id()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM hashes WHERE number = 0",
        "UPDATE hashes SET block = X'00' WHERE number = 1",
        "UPDATE hashes SET block = SUBSTRING(block, 1, 99) || X'0102030405' || SUBSTRING(block, 105)",
        "DELETE FROM ids WHERE number = 4500",
        "DELETE FROM ids WHERE number = 7",
        "UPDATE ids SET id = RANDOM_UUID() WHERE number = 7"
      })
  @DisplayName("Damage is reported, and never makes a known id seem new")
  void reportsDamage(String damage) {
    write(newIds(5_000), false);
    execute(database, damage);

    assertThatThrownBy(
            () -> {
              reopen();
              var _ = find(written.get(7).id(), 0, 1);
            })
        .matches(Database::isDamage);
  }

  @Test
  @DisplayName("The positions of a hash are found across the tables in memory")
  void searchesAllTables() {
    int[] hashes = random.ints(2L * HashChains.TABLE_POSITIONS + 9, 1, 1 << 29).toArray();
    long end = HashChains.TABLE_POSITIONS;
    List<Long> zeros = List.of(0L, 5L, end - 1, end, 2 * end, 2 * end + 8);
    zeros.forEach(position -> hashes[position.intValue()] = 0);
    HashChains chains = new HashChains();
    chains.addAll(IntBuffer.wrap(hashes));

    assertThat(chains.positions(0, 0, 9)).isEqualTo(zeros);
    assertThat(chains.positions(0, 1, 3)).isEqualTo(zeros.subList(1, 4));
    assertThat(chains.positions(0, end + 1, 1)).containsExactly(2 * end);
    assertThat(LongStream.range(0, hashes.length / 97).map(i -> i * 97))
        .allMatch(at -> chains.positions(hashes[at.intValue()], 0, 9).contains(at));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"CREATE UNIQUE INDEX by_id ON old(id)", "ALTER TABLE old ADD PRIMARY KEY(id)"})
  @DisplayName("An index of H2 is dropped in steps, also across a restart, and the rows stay")
  void dropsAnObsoleteIndex(String createIndex) {
    write(newIds(500), false);
    execute(database, "CREATE TABLE old(id UUID NOT NULL) AS SELECT id FROM ids; " + createIndex);
    String indexes = "SELECT COUNT(*) FROM information_schema.indexes WHERE table_name = 'OLD'";

    database.write(transaction -> ObsoleteIndex.step(transaction, "OLD", 300)).join();
    reopen();
    assertThat(number(indexes)).isOne();
    ObsoleteIndex.dropAll(database, "OLD", 100);
    reopen();

    assertThat(number(indexes)).isZero();
    assertThat(number("SELECT COUNT(*) FROM old JOIN ids USING(id)")).isEqualTo(500);
  }

  private long number(String query) {
    return database.read(connection -> Database.queryNumber(connection, query));
  }
}
