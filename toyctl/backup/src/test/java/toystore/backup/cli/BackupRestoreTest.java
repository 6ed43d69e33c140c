package toystore.backup.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import toystore.backup.BackupDirectory;
import toystore.backup.OtherHistories;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.tls.CertificateFiles;
import toystore.internal.codec.Json;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.JournalFileWriter;
import toystore.internal.stored.backup.OrderFileWriter;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.QueueEntry;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.TicketEntry;
import toystore.internal.stored.journal.TicketSecret;
import toystore.internal.stored.journal.TokensChanged;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.ticket.DroppedTicket;
import toystore.internal.stored.token.EndedTokens;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.protocol.api.Checkout;
import toystore.runtime.authority.TokenFile;
import toystore.runtime.authority.TokenRole;
import toystore.runtime.cluster.LoggedTokens;
import toystore.settings.RecordedSettings;
import toystore.settings.RememberedSettings;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cluster.ExitCode;

/** Which backup and which settings a restore takes, and where it puts the store. */
class BackupRestoreTest {
  private static final String ONE_OF_EACH =
      """
      nodes:
        - {name: catalog, role: catalog, id: 1, host: 127.0.0.1, port-offset: 1}
        - {name: order-1, role: order, id: 1, host: 127.0.0.1, port-offset: 2}
        - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
      """;

  @TempDir private Path directory = Path.of("");
  private CliHarness cli = new CliHarness(directory, 1);
  private Path backups = directory;
  private String settings = ONE_OF_EACH;

  /** The time of the first record of the journal, in which stores differ. */
  private long begunMs = 1;

  private final List<JournalEntry> journal = new ArrayList<>(List.of(new JournalEntry.Begun()));

  @BeforeEach
  void choosePaths() {
    cli = CliHarness.onFreePorts(directory);
    backups = directory.resolve("data-backups");
  }

  @Test
  @DisplayName("A restore spreads a store with one catalog over hosts only if the backup had them")
  void onlyCatalogOnSeveralHosts() throws Exception {
    String spread =
        ONE_OF_EACH.replace("order, id: 1, host: 127.0.0.1", "order, id: 1, host: 127.0.0.2");
    String given = "--config=" + Files.writeString(directory.resolve("spread.yaml"), spread);
    var _ = backup("one-host", 1, "a");
    assertThat(cli.run("backup", "restore", given).exitedWith(ExitCode.USAGE).err())
        .contains("needs catalog replicas on several hosts");

    settings = spread;
    var _ = backup("two-hosts", 2, "ab");
    cli.succeeds("backup", "restore", given);
  }

  /** Writes a backup with one order for each letter, whose hash stands for the letters so far. */
  private Path backup(String name, int hour, String orders) throws Exception {
    Path target = Files.createDirectories(backups.resolve(name));
    List<BackupManifest.OrderFile> files = new ArrayList<>();
    for (int first = 0; first < orders.length(); first += 2) {
      try (OrderFileWriter file = new OrderFileWriter(target, first)) {
        for (int n = first; n < Math.min(first + 2, orders.length()); n++) {
          UUID id = new UUID(1, n);
          file.write(new LoggedOrder(n, id, id, "Tux", 1, 1, 1, 1, 1, orders.substring(0, n + 1)));
        }
        files.add(file.finish());
      }
    }
    List<JournalRecord> records = new ArrayList<>();
    for (JournalEntry entry : journal) {
      records.add(
          new JournalRecord(records.size(), new JournalRecord.Stamp(1, 1, begunMs), 0, entry, "")
              .after(
                  new RunningHash(),
                  records.isEmpty() ? RunningHash.START : records.getLast().hash()));
    }
    BackupFiles.writeManifest(
        target,
        new BackupManifest(
            BackupManifest.FORMAT,
            "2026-12-23T0" + hour + ":00:00Z",
            "toy-store",
            new BackupManifest.Orders(
                orders.length(), orders.isEmpty() ? RunningHash.START : orders, 1, files),
            BackupFiles.writeProducts(target, List.of(), 0),
            ChangesFile.write(target, _ -> List.of()),
            journal(target, records),
            BackupFiles.writeSettings(target, settings),
            null));
    return target;
  }

  private Path chosen() throws InterruptedException {
    return new BackupDirectory(backups, _ -> {}).find(null).directory();
  }

  private void assertRefused(int exitCode, String reason, String... command) {
    CliHarness.Result result = cli.run(command);
    assertThat(result.err()).contains(reason);
    assertThat(result.exitCode()).isEqualTo(exitCode);
  }

  @Test
  @DisplayName("Backups are sorted by their times, not by their names")
  void namesDoNotCount() throws Exception {
    backup("z-empty", 1, "");
    backup("before-upgrade", 2, "abc");
    Path newest = backup("2026.incomplete", 3, "abcde");

    assertThat(chosen()).isEqualTo(newest);
    var listed = cli.run("backup", "list", "-o", "json").json();
    assertThat(listed.findValuesAsString("orders")).containsExactly("0", "3", "5");
    assertThat(listed.findValuesAsString("store_id"))
        .hasSize(3)
        .containsOnly(listed.at("/0/store_id").asString());
    assertThat(new BackupDirectory(newest, _ -> {}).find(null).directory()).isEqualTo(newest);
    assertThat(new BackupDirectory(directory, _ -> {}).find(newest + "/").directory())
        .isEqualTo(newest);
  }

  @Test
  @DisplayName("Without a name, no command takes a backup that may lack data of another one")
  void stopsWhereTheChoiceIsDoubtful() throws Exception {
    Path newest = backup("newest", 5, "abcd");
    // The first is from before a restore, and the second from a host whose clock is slow.
    for (String orders : List.of("abx", "abcde")) {
      Path other = backup("other", 4, orders);
      assertRefused(ExitCode.USAGE, "lacks data of other", "backup", "restore");
      assertRefused(ExitCode.USAGE, "lacks data of other", "backup", "check");
      DurableFiles.deleteTree(other);
    }
    begunMs = 2;
    Path other = backup("other", 4, "");
    assertThatThrownBy(this::chosen).hasMessageContaining("different stores");
    assertThat(cli.run("backup", "list", "-o", "json").json().findValuesAsString("store_id"))
        .doesNotHaveDuplicates();
    Files.writeString(other.resolve("manifest.json"), "{");
    assertThatThrownBy(this::chosen).hasMessageContaining("other cannot be read");
    Files.delete(other.resolve("manifest.json"));
    assertThatThrownBy(this::chosen).hasMessageContaining("other cannot be read");

    assertThat(cli.data).doesNotExist();
    assertThat(new BackupDirectory(backups, _ -> {}).find("newest").directory()).isEqualTo(newest);
  }

  @Test
  @DisplayName("A restore fills the directory that is there, and gives the store its settings")
  void restoresInPlaceWithSettings() throws Exception {
    settings += "cluster: shop\ncatalog: {restock-to: 0}\nsecurity: {anonymous: read}\n";
    backup("only", 1, "a");
    Path found = Files.createDirectories(cli.data.resolve("lost+found")).resolve("#12");
    Files.writeString(found, "some");
    Path otherDisk = Files.createDirectory(directory.resolve("disk"));
    Files.createSymbolicLink(cli.data.resolve("order-1"), otherDisk);

    CliHarness.Result result = cli.run("backup", "restore");

    assertThat(result.out())
        .as(result.err())
        .contains("only (store toy-store ", "2026-12-23T01:00:00Z");
    assertThat(found).hasContent("some");
    assertThat(otherDisk.resolve("orders.mv.db")).exists();
    DurableFiles.deleteTree(backups);
    Path moved = Files.move(cli.data, directory.resolve("moved"));
    StoreConfig config = RememberedSettings.load(moved, null, RecordedSettings.read(moved));
    assertThat(config.sharedValues())
        .containsEntry("cluster", "shop")
        .containsEntry("catalog.restock-to", "0")
        .containsEntry("security.anonymous", "read");
    new CliHarness(moved, cli.portBase).succeeds("down", "--wipe", "--yes");
    assertThat(RememberedSettings.restored(moved)).doesNotExist();
  }

  private CheckoutRow reserve(String reference) {
    UUID id = new UUID(0, journal.size());
    List<CheckoutRow.Line> lines = List.of(new CheckoutRow.Line("Tux", 2, 150, 1));
    CheckoutRow row =
        new CheckoutRow(id, id, Checkout.State.RESERVED, false, "ada", reference, 1, 9, -1, lines);
    journal.add(new CheckoutEntry.Reserved(new RequestKey(id, id), row));
    return row;
  }

  @Test
  @DisplayName("A restore names the reservations that it closes, and no others")
  void namesClosedReservations() throws Exception {
    CheckoutRow earlier = reserve("closed-by-an-earlier-restore");
    journal.add(new JournalEntry.Restored());
    journal.add(new CheckoutEntry.Expired(earlier.ended(Checkout.State.EXPIRED, true)));
    CheckoutRow open = reserve("cart-1");
    CheckoutRow released = reserve("cart-2");
    journal.add(new CheckoutEntry.Released(released.ended(Checkout.State.RELEASED, false)));
    backup("only", 1, "a");

    CliHarness.Result text = cli.run("backup", "restore");
    cli.succeeds("down", "--wipe", "--yes");
    CliHarness.Result json = cli.run("backup", "restore", "-o", "json");

    assertThat(text.err()).contains("1 reservation is closed", "order numbers from 1 on");
    assertThat(text.out()).containsPattern(open.id() + " +3.00 +ada +cart-1\n");
    assertThat(json.json().path("closed_checkouts").findValuesAsString("reference"))
        .containsExactly("cart-1");
  }

  @Test
  @DisplayName("A restore says what becomes of the codes of tickets, and never prints their secret")
  void saysWhatBecomesOfCodes() throws Exception {
    UUID half = UUID.fromString("5ec2e75e-c2e7-5ec2-e75e-c2e75ec2e75e");
    RequestKey key = new RequestKey(new UUID(1, 1), new UUID(1, 2));
    backup("before", 1, "a");
    journal.add(new TicketSecret(half, half));
    journal.add(new TicketEntry.TicketAdmitted(key, 0, 1, "Hall", 4, "north", null));
    journal.add(new TicketEntry.TicketUndone(key, 0, 1, "Hall", 4, null, null));
    journal.add(new TicketEntry.TicketReplaced(key, 0, 1, null, null));
    backup("after", 2, "a");

    CliHarness.Result before = cli.run("backup", "restore", "before");
    cli.succeeds("down", "--wipe", "--yes");
    CliHarness.Result after = cli.run("backup", "restore", "after", "-o", "json");

    assertThat(before.err()).contains("the codes of all tickets change", "have for 1 ticket");
    assertThat(after.exitCode()).as(after.err()).isZero();
    assertThat(after.out() + after.err())
        .contains("that reached no backup, so such codes work again")
        .doesNotContain("all tickets change", "have for", "5ec2e75e");
  }

  private CheckoutRow enterQueue() {
    UUID id = new UUID(0, journal.size());
    var row =
        new CheckoutRow(
            id,
            CheckoutRow.NO_HOLD,
            Checkout.State.WAITING,
            false,
            "c" + id,
            null,
            1,
            0,
            -1,
            List.of(new CheckoutRow.Line("Tux", 1, 150, 0)),
            null,
            new QueueEntry("Hall", 60, null, false),
            null,
            null,
            null);
    journal.add(new CheckoutEntry.Waiting(new RequestKey(id, id), row));
    return row;
  }

  @Test
  @DisplayName("A restore counts the waiting checkouts that it ends, and no others")
  void countsWaitingCheckouts() throws Exception {
    CheckoutRow earlier = enterQueue();
    journal.add(new JournalEntry.Restored());
    journal.add(new CheckoutEntry.Left(earlier.ended(Checkout.State.EXPIRED, true), true));
    CheckoutRow served = enterQueue();
    CheckoutRow gone = enterQueue();
    var _ = enterQueue();
    var _ = enterQueue();
    UUID turn = new UUID(1, 1);
    journal.add(
        new CheckoutEntry.Turn(
            new RequestKey(turn, turn), served.ended(Checkout.State.RESERVED, false)));
    journal.add(new CheckoutEntry.Left(gone.ended(Checkout.State.RELEASED, false), false));
    backup("only", 1, "a");

    CliHarness.Result result = cli.run("backup", "restore", "-o", "json");

    assertThat(result.err())
        .contains("2 waiting checkouts have expired", "1 reservation is closed");
    assertThat(result.json().path("ended_waiting").asLong()).isEqualTo(2);
    assertThat(result.json().path("closed_checkouts").findValuesAsString("id"))
        .containsExactly(served.id().toString());
  }

  @Test
  @DisplayName("A restore names exactly the tokens that are valid afterwards")
  void namesValidTokens() throws Exception {
    Path keys = directory.resolve("keys");
    settings += "security: {certificates: '" + keys + "'}\n";
    for (String name : List.of("ca", "catalog", "order-1")) {
      Files.createFile(Files.createDirectories(keys).resolve(name + ".pem"));
    }
    TokenFile tokens = new TokenFile(new CertificateFiles(keys).tokens());
    for (String name : List.of("shop", "revoked-in-the-log", "revoked-in-the-file")) {
      var _ = tokens.add(name, TokenRole.BUY, "2026-12-01");
    }
    tokens.changes().forEach(change -> journal.add(new TokensChanged(LoggedTokens.change(change))));
    journal.add(new TokensChanged(TokenChange.revoke(new UUID(1, 1), "revoked-in-the-log")));
    backup("only", 1, "");
    var _ = tokens.remove("revoked-in-the-file");
    var _ = tokens.add("late", TokenRole.BUY, "2026-12-02");

    CliHarness.Result result = cli.run("backup", "restore", "-o", "json");

    assertThat(result.err()).contains("tokens are valid: late, shop");
    assertThat(result.json().path("tokens"))
        .map(JsonNode::asString)
        .containsExactly("late", "shop");
  }

  private void changeToken(String name, boolean ends, String... hashes) {
    List<StoredToken> added =
        Stream.of(hashes)
            .map(hash -> new StoredToken(name, "buy", "2026-12-01", hash, null))
            .toList();
    journal.add(
        new TokensChanged(new TokenChange(UUID.randomUUID(), ends ? name : null, 60_000, added)));
  }

  @Test
  @DisplayName("A restore learns from the backups of all histories which secrets have ended")
  void keepsTokensEnded() throws Exception {
    List.of("kept", "revoked", "replaced", "forked")
        .forEach(name -> changeToken(name, false, name));
    Path early = backup("early", 1, "");
    int shared = journal.size();
    changeToken("revoked", true);
    changeToken("forked", true, "one");
    backup("dropped", 2, "");
    journal.subList(shared, journal.size()).clear();
    changeToken("replaced", true, "new");
    changeToken("forked", true, "other");
    changeToken("stranger", false, "stranger");
    backup("last", 3, "");

    assertThat(saveChanges(early).effects().tokens()).containsExactly("kept", "replaced");
    var ended = EndedTokens.read(cli.data.resolve(EndedTokens.FILE)).byHash();
    assertThat(ended).containsOnlyKeys("revoked", "replaced", "forked");
    assertThat(ended.values()).allMatch(change -> change.overlapMs() == 0);
    assertThat(ended.values())
        .flatMap(TokenChange::added)
        .map(StoredToken::hash)
        .containsExactly("new");
  }

  private OtherHistories saveChanges(Path restored) throws IOException {
    OtherHistories later =
        new OtherHistories(BackupFiles.open(restored), new BackupDirectory(backups, _ -> {}));
    later.saveChanges(Files.createDirectories(cli.data));
    return later;
  }

  /** Adds changes of one ticket. The word of each has its kind, and stands for its client. */
  private void changeTicket(long order, int unit, String changes) {
    for (String by : changes.split(" ", -1)) {
      RequestKey key = new RequestKey(UUID.randomUUID(), UUID.randomUUID());
      journal.add(
          switch (by.replaceAll("\\d", "")) {
            case "in" -> new TicketEntry.TicketAdmitted(key, order, unit, "Hall", 1, by, null);
            case "out" -> new TicketEntry.TicketUndone(key, order, unit, "Hall", 1, by, null);
            default -> new TicketEntry.TicketReplaced(key, order, unit, by, null);
          });
    }
  }

  private List<DroppedTicket> droppedTickets(Path restored) throws IOException {
    Path file = cli.data.resolve(DroppedTicket.FILE);
    Files.deleteIfExists(file);
    List<DroppedTicket> tickets = new ArrayList<>();
    if (saveChanges(restored).changedTickets() > 0) {
      for (String line : Files.readAllLines(file).stream().skip(1).toList()) {
        tickets.add(Json.fromJson(line.getBytes(UTF_8), DroppedTicket.class));
      }
    }
    return tickets;
  }

  /** The changes that a restore leaves for its store. A star marks a code that nobody has yet. */
  private List<String> repeated(Path restored) throws IOException {
    return droppedTickets(restored).stream()
        .map(ticket ->
            ticket.changes().stream()
                .map(change -> change.entry().by() + (change.original() == null ? "*" : ""))
                .collect(Collectors.joining(" ")))
        .toList();
  }

  @Test
  @DisplayName(
      "A restore finds the later changes of tickets, but only for the orders that it keeps")
  void keepsChangesOfItsOwnOrders() throws Exception {
    changeTicket(0, 1, "in1 code1");
    Path early = backup("early", 1, "abc");
    int shared = journal.size();
    changeTicket(0, 1, "code2 out1 code3 in2");
    changeTicket(2, 1, "in3");
    changeTicket(3, 1, "in4");
    backup("dropped", 2, "abcd");
    journal.subList(shared, journal.size()).clear();
    changeTicket(1, 2, "code4");
    changeTicket(2, 2, "in5");
    backup("other-buyer", 3, "abx");

    assertThat(repeated(early)).containsExactly("out1 in2 code2 code3", "code4", "in3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          code1     | code2         | code3 code4   | code3*
          code1     | in1 out1 in2  | in3 out2      | in1
          in1       | out1          | out2 in2      |
          in1       | out1          | code1         | out1 code1
          """)
  @DisplayName(
      "If histories contradict each other, no code is trusted, and a ticket stays admitted")
  void contradictions(String kept, String one, String other, @Nullable String expected)
      throws Exception {
    changeTicket(0, 1, kept);
    Path early = backup("early", 1, "a");
    changeTicket(0, 1, one);
    backup("one", 2, "a");
    journal.subList(2, journal.size()).clear();
    changeTicket(0, 1, other);
    backup("other", 3, "a");

    assertThat(repeated(early)).isEqualTo(Stream.ofNullable(expected).toList());
  }

  @Test
  @DisplayName(
      "A second restore knows repeated changes, and leaves a code that its history has made")
  void secondRestore() throws Exception {
    Path early = backup("early", 1, "a");
    changeTicket(0, 1, "code1 code2");
    changeTicket(0, 2, "code3");
    backup("first", 2, "a");
    DroppedTicket.Change first = droppedTickets(early).getFirst().changes().getFirst();
    journal.subList(1, journal.size()).clear();
    journal.add(new JournalEntry.Restored());
    journal.add(
        new TicketEntry.TicketReplaced(first.entry().key(), 0, 1, "code1", first.original()));
    Path second = backup("second", 3, "a");

    assertThat(repeated(early)).containsExactly("code1 code2", "code3");
    assertThat(repeated(second)).containsExactly("code2", "code3");
    changeTicket(0, 2, "code4");
    assertThat(repeated(backup("third", 4, "a"))).containsExactly("code2");
  }

  @Test
  @DisplayName("A restore stops if vital settings, the keys or the hosts of the store are missing")
  void needsWhatTheStoreHad() throws Exception {
    settings += "catalog: {restock-to: 0}\n";
    Path finite = backup("finite", 1, "");
    String file = Files.writeString(directory.resolve("own.yaml"), ONE_OF_EACH).toString();
    assertRefused(
        ExitCode.USAGE, "catalog.restock-to: 0", "backup", "restore", "finite", "--config", file);
    Files.writeString(finite.resolve("settings.yaml"), "");
    assertRefused(ExitCode.FAILED, "its settings cannot be used", "backup", "restore", "finite");

    settings = ONE_OF_EACH + "security: {certificates: '" + directory.resolve("keys") + "'}\n";
    backup("secure", 2, "");
    assertRefused(ExitCode.USAGE, "keys lacks ca.pem, catalog.pem", "backup", "restore", "secure");

    settings = settings.replace("127.0.0.1", "192.0.2.1");
    backup("far", 3, "");
    assertRefused(ExitCode.USAGE, "name the hosts 192.0.2.1", "backup", "restore", "far");
    assertThat(cli.data).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zone: America/New_York;currency: USD | zone: UTC                    | 'zone: America/New_York'' and ''currency: USD'
          zone: America/New_York;currency: USD | currency: EUR                | 'set ''currency: USD'' in'
          currency: USD                        | zone: Asia/Tokyo;currency: USD | 'set ''zone: UTC'' in'
          """)
  @DisplayName("A restore changes what times and amounts mean only if the operator asks for that")
  void refusesOtherMeanings(String saved, String given, String advice) throws Exception {
    String file = ownSettings(saved, given);

    assertRefused(ExitCode.USAGE, advice, "backup", "restore", file);
    assertThat(cli.data).doesNotExist();

    cli.succeeds("backup", "restore", file, "--new-zone-or-currency");
  }

  @ParameterizedTest
  @CsvSource({
    "zone: America/New_York, currency: USD, America/New_York",
    "zone: UTC, zone: Etc/UTC, Etc/UTC",
    "'', '', ''"
  })
  @DisplayName("A restored store keeps the backup's zone if the given settings name none")
  void keepsTheZone(String saved, String given, String zone) throws Exception {
    String err = cli.succeeds("backup", "restore", ownSettings(saved, given)).err();

    assertThat(err).doesNotContain("lacks settings");
    assertThat(RememberedSettings.load(cli.data, null, RecordedSettings.read(cli.data)).zone())
        .isEqualTo(zone);
  }

  /** Makes a backup with some settings, and returns the option for a file with others. */
  private String ownSettings(String saved, String given) throws Exception {
    settings += saved.replace(';', '\n');
    backup("only", 1, "a");
    return "--config="
        + Files.writeString(directory.resolve("own.yaml"), ONE_OF_EACH + given.replace(';', '\n'));
  }

  @Test
  @DisplayName("No node starts in a directory whose restore was interrupted")
  void interruptedRestoreIsNoStore() throws IOException {
    Files.createDirectories(cli.data.resolve("all.restoring-999999999/catalog"));

    assertRefused(ExitCode.IN_USE, "a restore is running or was interrupted", "up");

    cli.succeeds("down", "--wipe", "--yes");
    assertThat(cli.data.resolve("all.restoring-999999999")).doesNotExist();
  }

  private static BackupManifest.Journal journal(Path directory, List<JournalRecord> records)
      throws IOException {
    JournalChain chain = new JournalChain();
    try (JournalFileWriter out = new JournalFileWriter(directory, 0)) {
      for (JournalRecord record : records) {
        chain.add(record);
        out.write(record);
      }
      return BackupManifest.Journal.of(List.of(out.finish()), chain.hash());
    }
  }
}
