package toystore.backup.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.text.ProductName;
import toystore.protocol.api.Checkout;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.TestStock;
import toystore.toyctl.cluster.ExitCode;

/** Neither damage nor the text of users gives a backup that cannot be restored. */
class BackupDamageTest extends FakeBackupSource {
  private static final String FIRST_FILE = "orders-000000000000.csv.gz";

  @Test
  @DisplayName("Each order comes from a replica that has it intact, although all have some damage")
  void damagedOrders() throws Exception {
    place(12, "a");
    damaged.putAll(Map.of("order-2", 1, "order-1", 5, "order-3", 11));

    assertThat(read(create())).isEqualTo(orders);
    assertThat(warnings).anyMatch(line -> line.contains("order-2 is damaged: order 1 "));
  }

  @Test
  @DisplayName("Each record comes from a replica that has it intact, although all have some damage")
  void damagedRecords() throws Exception {
    for (int i = 0; i < 5; i++) {
      append(new JournalEntry.Begun());
    }
    damaged.putAll(Map.of("order-2", 0, "order-1", 1, "order-3", 2));

    assertThat(records(create())).isEqualTo(journal);
    assertThat(warnings).anyMatch(line -> line.contains("order-2 is damaged: record 0 "));
  }

  @Test
  @DisplayName("An order that no replica has intact comes from a backup, or nothing is created")
  void damageEverywhere() throws Exception {
    place(3, "a");
    var _ = create();
    place(4, "a");
    damaged.putAll(Map.of("order-1", 1, "order-2", 1, "order-3", 1));

    assertThat(read(create())).isEqualTo(orders);
    assertThatThrownBy(() -> create("other")).hasMessageContaining("order 1 does not match");
    assertThat(cli.run("archive", "create", "--keep=1").err()).contains("order 1 does not match");
    assertThat(directory.resolve("other").toFile().list()).containsExactly(".lock");
    assertThat(directory.resolve("data-archive").toFile().list()).containsExactly(".lock");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7})
  @DisplayName("Damage that an earlier release has copied is not reused, also in archived orders")
  void copiedDamage(int dropped) throws Exception {
    place(12, "a");
    var _ = create("archive");
    copyDamageInto(create().directory());
    archived = dropped;

    assertThat(read(create())).isEqualTo(orders);
    assertThat(warnings).anyMatch(line -> line.contains("order 0 does not match"));
  }

  @Test
  @DisplayName("One bad file does not spoil both of the newest backups")
  void neighboursShareNothing() throws Exception {
    place(7, "a");
    var _ = create();
    var _ = create();
    BackupFiles previous = create();

    Files.writeString(create().directory().resolve(FIRST_FILE), "damaged");

    assertThat(read(previous)).isEqualTo(orders);
  }

  @Test
  @DisplayName("A price that differs from the last change of its product is reported")
  void damagedPrice() throws Exception {
    var _ = create();
    assertThat(warnings).noneMatch(line -> line.contains("price"));
    priceCents ^= 1024;

    var _ = create();

    assertThat(warnings).anyMatch(line -> line.contains("the price of Tux"));
  }

  @Test
  @Tag("slow")
  @DisplayName(
      "Text that imitates the files of a backup survives an archive, a backup and its reuse")
  void imitations() throws Exception {
    long seed = Long.getLong("seed", System.nanoTime());
    System.out.println("BackupDamageTest: -Dseed=" + seed);
    Random random = new Random(seed);
    place(1, "a");
    append(new JournalEntry.Begun());
    List<String> pieces = linesOf(create("sample").directory());
    for (int round = 0; round < Integer.getInteger("rounds", 5); round++) {
      orders.clear();
      journal.clear();
      archived = 0;
      product = ProductName.canonical(imitation(pieces, random));
      user = imitation(pieces, random);
      place(12, "a");
      for (int i = 0; i < 40; i++) {
        UUID id = new UUID(0, i);
        var row =
            new CheckoutRow(
                id,
                id,
                Checkout.State.RESERVED,
                false,
                imitation(pieces, random),
                imitation(pieces, random),
                1,
                9,
                -1,
                List.of(new CheckoutRow.Line(product, 1, 1, 1)));
        append(new CheckoutEntry.Reserved(new RequestKey(id, id), row));
      }
      BackupFiles archive = create("archive");
      archived = 7;

      for (BackupFiles backup : List.of(archive, create(), create())) {
        assertThat(read(backup)).isEqualTo(orders);
        assertThat(records(backup)).isEqualTo(journal);
        assertThat(backup.products()).extracting(Stock::name).containsExactly(product);
        try (ChangesFile changes = backup.changes()) {
          assertThat(changes.nextPage()).extracting(ProductChangeLine::user).containsExactly(user);
        }
      }
    }
  }

  /** Real headers, rows with right hashes, names of files, and whole compressed files. */
  private static List<String> linesOf(Path backup) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String name :
        List.of(FIRST_FILE, "journal.jsonl.gz", "products.csv", "product-changes.csv")) {
      Path file = backup.resolve(name);
      lines.add(name);
      lines.add(Files.readString(file, StandardCharsets.ISO_8859_1));
      try (InputStream raw = Files.newInputStream(file);
          InputStream in = name.endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
        lines.addAll(new String(in.readAllBytes(), UTF_8).lines().toList());
      }
    }
    return lines;
  }

  private static String imitation(List<String> lines, Random random) {
    List<String> marks =
        List.of(
            "\n",
            "\r\n",
            "\r",
            "\"",
            "\",\"",
            ",",
            "#",
            "\\",
            "\0",
            "\ufeff",
            "\u2028",
            "null",
            ".incomplete",
            "🎫");
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(1, 7); left > 0; left--) {
      List<String> from = random.nextInt(3) == 0 ? lines : marks;
      text.append(from.get(random.nextInt(from.size())));
    }
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("A damaged catalog replica is reported, and gives no backup if it leads")
  void damagedCatalog(boolean leads) throws Exception {
    Path file = Files.writeString(directory.resolve("three.yaml"), "catalog: {replicas: 3}");
    StoreConfig config = StoreConfig.load(file).withPortBase(cli.portBase);
    List<Node> catalogs = config.nodes(Role.CATALOG);
    Node bad = leads ? catalogs.getFirst() : catalogs.getLast();
    requireNonNull(servers.remove("catalog")).close();
    for (Node node : catalogs) {
      var stock = TestStock.plain("Tux", node.equals(bad) ? 1598 : 1599, 1, 1, 0, 0, 9);
      servers.put(
          node.name(),
          new FakeServer(
              config.httpPort(node),
              request ->
                  switch (request.path()) {
                    case "/fence" -> Reply.ok(new Stock.Fence(1));
                    case "/fenced-stock" -> Reply.ok(new Stock.Fenced(1, List.of(stock), 0, ""));
                    default -> answer(node.name(), request);
                  }));
    }

    CliHarness.Result result = backup("create", "--config=" + file);

    assertThat(result.err()).contains("has other stock", bad.name());
    assertThat(result.exitCode()).isEqualTo(leads ? ExitCode.VERIFICATION_FAILED : ExitCode.OK);
  }

  @Test
  @DisplayName("The error for a cut manifest outside the target names that manifest")
  void cutManifestElsewhere() throws Exception {
    Path moved = Files.move(create().directory(), directory.resolve("moved"));
    Path manifest = Files.writeString(moved.resolve("manifest.json"), "{");

    CliHarness.Result result = backup("check", moved.toString());

    assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(result.err()).contains(manifest + ": ").doesNotContain(backups().toString());
  }
}
