package toystore.internal.stored.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.order.LoggedOrder;
import toystore.protocol.api.Coded;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.RestockPolicy;

class BackupFilesTest {
  private static final List<String> NAMES =
      List.of("Tux", "a, \"b\"", "semi;colon", "Größe 🦒", "007", "null", "#1", "'");

  @TempDir private Path directory = Path.of("");
  private final List<LoggedOrder> orders = new ArrayList<>();
  private final List<Stock> products = new ArrayList<>();
  private final List<ProductChangeLine> changes = new ArrayList<>();

  @BeforeEach
  void write() throws IOException {
    List<BackupManifest.OrderFile> files = new ArrayList<>();
    for (int first = 0; first < NAMES.size(); first += 5) {
      try (OrderFileWriter file = new OrderFileWriter(directory, first)) {
        for (int number = first; number < Math.min(NAMES.size(), first + 5); number++) {
          LoggedOrder order = order(number);
          orders.add(order);
          products.add(
              new Stock(
                  order.name(),
                  1599,
                  100,
                  90,
                  0,
                  10,
                  7,
                  number % 2 == 1,
                  null,
                  null,
                  null,
                  null,
                  null));
          changes.add(
              new ProductChangeLine(
                  number,
                  1_800_000_000_000L,
                  order.name(),
                  Coded.of(ProductChanges.Action.class, number % 7).orElseThrow().toString(),
                  order.name(),
                  1599,
                  5,
                  number + 1,
                  RestockPolicy.NEVER,
                  4L,
                  null,
                  order.name() + "\n ",
                  order.orderId(),
                  null,
                  null));
          file.write(order);
        }
        files.add(file.finish());
      }
    }
    BackupFiles.writeManifest(
        directory,
        new BackupManifest(
            BackupManifest.FORMAT,
            "2026-12-23T04:10:05Z",
            "toystore",
            new BackupManifest.Orders(orders.size(), orders.getLast().hash(), 30, files),
            BackupFiles.writeProducts(directory, products, 20),
            ChangesFile.write(directory, last -> changes.stream().skip(last + 1).limit(3).toList()),
            null,
            null,
            null));
  }

  private static LoggedOrder order(int number) {
    return new LoggedOrder(
        number,
        new UUID(1, number),
        new UUID(2, number),
        NAMES.get(number),
        number + 1,
        Long.MAX_VALUE,
        number,
        1_800_000_000_000L,
        number,
        "00ff" + number);
  }

  @Test
  @DisplayName(
      "A backup returns the orders, products and changes that were written, with any names")
  void returnsWhatWasWritten() throws IOException {
    BackupFiles backup = BackupFiles.open(directory);

    assertThat(backup.products()).isEqualTo(products);
    try (ChangesFile file = backup.changes()) {
      assertThat(file.nextPage()).isEqualTo(changes);
      assertThat(file.nextPage()).isEmpty();
    }
    List<LoggedOrder> read = new ArrayList<>();
    try (OrderFileReader rows = backup.orders()) {
      for (LoggedOrder row = rows.next(); row != null; row = rows.next()) {
        read.add(row);
      }
    }
    assertThat(read).isEqualTo(orders);
    assertThat(directory.resolve("README.txt")).content().contains("running hash");
  }

  @Test
  @DisplayName(
      "Pools, uses and sale times return with their history, and a pool counts as no product")
  void returnsTerms() throws IOException {
    String hall = "a, \"b\" 🦒";
    List<PoolUse> uses = List.of(new PoolUse(hall, 4));
    var pool =
        new SaleSetup(true, List.of(), 5L, 9L, true, true, true, 60, 2, null, null, null, false);
    var family =
        new SaleSetup(false, uses, null, null, true, false, false, 0, 0, -3L, null, null, false);
    List<Stock> rows =
        List.of(
            new Stock(hall, 0, 9, 1, 0, 4, 7, false, 4L, null, RestockPolicy.NEVER, 6L, pool),
            new Stock(
                "Family", 900, 9, 7, 0, 1, 3, false, 1L, null, RestockPolicy.NEVER, null, family));
    var opening = new SetupChange(null, 5L, SetupChange.NO_TIME, true, 60);
    List<ProductChangeLine> history =
        List.of(
            new ProductChangeLine(
                0, 1, "ada", "add-pool", hall, 0, 9, 1, null, 6L, null, null, null, opening, true),
            new ProductChangeLine(
                1,
                1,
                "ada",
                "set",
                "Family",
                0,
                0,
                2,
                null,
                null,
                null,
                null,
                null,
                new SetupChange(uses, null, null, null, null),
                null));
    BackupFiles.writeManifest(
        directory,
        new BackupManifest(
            BackupManifest.FORMAT,
            "2026-12-23T04:10:05Z",
            "toystore",
            BackupFiles.open(directory).manifest().orders(),
            BackupFiles.writeProducts(directory, rows, 20),
            ChangesFile.write(directory, last -> history.stream().skip(last + 1).toList()),
            null,
            null,
            null));

    BackupFiles backup = BackupFiles.open(directory);

    assertThat(backup.products()).isEqualTo(rows);
    assertThat(backup.manifest().products().count()).isEqualTo(1);
    try (ChangesFile file = backup.changes()) {
      assertThat(file.nextPage()).isEqualTo(history);
    }
    assertThat(history.getFirst().recorded())
        .isEqualTo(
            new ProductChanges.Recorded(
                0,
                1,
                "ada",
                new ProductChanges.Change(
                    ProductChanges.Action.ADD_POOL, hall, 0, 9, null, 6L, null, null, opening),
                1,
                true));
  }

  @Test
  @DisplayName("A changed byte in any file of a backup is noticed")
  void noticesDamage() throws IOException {
    BackupFiles backup = BackupFiles.open(directory);
    BackupManifest.OrderFile file = backup.manifest().orders().files().getFirst();
    assertThat(backup.isIntact(file)).isTrue();
    changeByte(file.name(), 40);
    changeByte("products.csv", 70);

    assertThat(backup.isIntact(file)).isFalse();
    assertThatThrownBy(backup::products)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("SHA");
    try (OrderFileReader rows = backup.orders()) {
      assertThatThrownBy(
              () -> {
                while (rows.next() != null) {
                  // The damage is noticed at the latest at the end of the file.
                }
              })
          .isInstanceOf(IOException.class)
          .hasMessageContaining(file.name());
    }
  }

  private void changeByte(String name, int position) throws IOException {
    byte[] bytes = Files.readAllBytes(directory.resolve(name));
    bytes[position] ^= 1;
    Files.write(directory.resolve(name), bytes);
  }

  @Test
  @DisplayName("A backup in a format of a later version is refused with the reason")
  void refusesAnotherFormat() throws IOException {
    Path manifest = directory.resolve("manifest.json");
    Files.writeString(manifest, "{\"format\": 9, \"chapters\": []}");

    assertThatThrownBy(() -> BackupFiles.open(directory))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("format 9")
        .hasMessageContaining("reads only format 1 to 8");
  }

  @Test
  @DisplayName("A manifest that is too large is refused with the limit")
  void refusesHugeManifest() throws IOException {
    Path manifest = Files.write(directory.resolve("manifest.json"), new byte[17 << 20]);

    assertThatThrownBy(() -> BackupFiles.open(directory))
        .isInstanceOf(IOException.class)
        .hasMessage(manifest + ": a manifest can have at most 16 MiB");
  }

  @Test
  @DisplayName("A small file that unpacks to a huge line is refused with the limit")
  void refusesHugeLine() throws IOException {
    ByteArrayOutputStream mebibyte = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(mebibyte)) {
      out.write(("a".repeat(1023) + ",").repeat(1024).getBytes(UTF_8));
    }
    try (OutputStream out = Files.newOutputStream(directory.resolve("huge.gz"))) {
      for (int i = 0; i < 33; i++) {
        mebibyte.writeTo(out);
      }
    }
    var files = List.of(new BackupManifest.OrderFile("huge.gz", 0, 1, ""));

    try (var records = new JournalFileReader(directory, files);
        var rows = new OrderFileReader(directory, files)) {
      assertThatThrownBy(records::next).hasMessage("a line can have at most 32 MiB");
      assertThatThrownBy(rows::next).hasMessageEndingWith("a line can have at most 32 MiB");
    }
  }
}
