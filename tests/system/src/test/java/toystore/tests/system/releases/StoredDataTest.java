package toystore.tests.system.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.system.releases.StoredDataRecorder.ARCHIVED_ORDERS;
import static toystore.tests.system.releases.StoredDataRecorder.UNWRITTEN;
import static toystore.tests.system.releases.StoredDataRecorder.WRITTEN;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.DatabaseFiles;
import toystore.tests.system.FeedSums;
import toystore.tests.system.PastEvents;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.releases.Transcript.Request;

/** Opens the stores that {@link StoredDataRecorder} has written with each release. */
@Tag("slow")
@Isolated("seven nodes need both cores")
class StoredDataTest {
  /** Only long tests open these. CI opens the last release on the built-in engine. */
  static final List<String> FURTHER_STORES =
      List.of(
          "sale-builtin-ad13d045.zip",
          "sale-ratis-ad13d045.zip",
          "sale-builtin-1.1.0.zip",
          "sale-ratis-1.1.0.zip",
          "sale-builtin-1.2.0.zip",
          "sale-ratis-1.2.0.zip",
          "sale-one-server-builtin-1.2.0.zip",
          "sale-builtin-1.3.0.zip",
          "sale-ratis-1.3.0.zip",
          "sale-one-server-builtin-1.3.0.zip",
          "sale-builtin-1.4.0.zip",
          "sale-ratis-1.4.0.zip",
          "sale-one-server-builtin-1.4.0.zip",
          "sale-builtin-1.5.0.zip",
          "sale-ratis-1.5.0.zip",
          "sale-one-server-builtin-1.5.0.zip",
          "sale-ratis-2.0.0.zip",
          "sale-one-server-builtin-2.0.0.zip");

  /** Only long tests restore these. CI restores format 2, and format 7 with pieces. */
  static final List<String> FURTHER_BACKUPS =
      List.of(
          "sale-builtin-1.1.0.zip",
          "sale-builtin-1.2.0.zip",
          "sale-one-server-builtin-1.2.0.zip",
          "sale-builtin-1.3.0.zip",
          "sale-one-server-builtin-1.3.0.zip",
          "sale-builtin-1.4.0.zip",
          "sale-one-server-builtin-1.4.0.zip",
          "sale-builtin-1.5.0.zip",
          "sale-one-server-builtin-1.5.0.zip",
          "sale-builtin-2.0.0.zip",
          "sale-one-server-builtin-2.0.0.zip");

  /** Only long tests restore the pieces of these. */
  static final List<String> FURTHER_PIECES =
      List.of(
          "sale-builtin-1.3.0.zip",
          "sale-ratis-1.3.0.zip",
          "sale-one-server-builtin-1.3.0.zip",
          "sale-builtin-1.4.0.zip",
          "sale-ratis-1.4.0.zip",
          "sale-one-server-builtin-1.4.0.zip",
          "sale-builtin-1.5.0.zip",
          "sale-ratis-1.5.0.zip",
          "sale-one-server-builtin-1.5.0.zip",
          "sale-builtin-2.0.0.zip",
          "sale-ratis-2.0.0.zip");

  @TempDir private static Path shared = Path.of("");

  private static Path certificates() {
    return shared.resolve("certificates");
  }

  /** Recorded certificates would expire, so all stores get these new ones. */
  @BeforeAll
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  static void issueCertificatesAndRecordIfRequested() throws IOException {
    Path settings = shared.resolve("settings.yaml");
    Files.writeString(settings, StoredDataRecorder.settings("builtin", certificates()));
    new ToyctlInTest(List.of("--data=" + shared.resolve("data"), "--config=" + settings))
        .run("certs", "init")
        .succeeded();
    if (ReleaseFiles.isRecording()) {
      StoredDataRecorder.record("builtin", false, certificates());
      StoredDataRecorder.record("ratis", false, certificates());
      StoredDataRecorder.record("builtin", true, certificates());
    }
  }

  static List<Path> stores() throws IOException {
    return recordings("sale-*.zip", FURTHER_STORES);
  }

  static List<Path> backups() throws IOException {
    return recordings("sale-*builtin-*.zip", FURTHER_BACKUPS);
  }

  static List<Path> pieces() throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path zip : recordings("sale-*.zip", FURTHER_PIECES)) {
      if (ZipFiles.has(zip, StoredDataRecorder.BACKUP_WITH_PIECES)) {
        found.add(zip);
      }
    }
    return found;
  }

  private static List<Path> recordings(String glob, List<String> except) throws IOException {
    return ReleaseFiles.matching(glob).stream()
        .filter(zip -> !except.contains(String.valueOf(zip.getFileName())))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("stores")
  @DisplayName("A killed store of a release has all its data and keys, and its sale continues")
  void killedStoreOpens(Path zip, @TempDir Path copy) throws IOException {
    try (TestStore store = TestStore.prepare();
        Transcript transcript = new Transcript(store, certificates())) {
      ZipFiles.unpack(zip, store.directory());
      // H2 keeps the files that this JVM reads locked, so the check uses a copy.
      ZipFiles.unpack(zip, copy);
      RecordedStore.adoptPorts(store);
      Path cluster = store.data().resolve("cluster.json");
      Files.writeString(cluster, withNewCertificates(cluster));

      if (RecordedStore.isForOneServer(store)) {
        Path settings = store.directory().resolve(StoredDataRecorder.ONE_SERVER_SETTINGS);
        Files.writeString(settings, withNewCertificates(settings));
        store.toyctl().succeeds("up", "--skip-cache", "--config=" + settings);
      } else {
        assertStoppedReplicasLackTheSecondSale(copy);
        store.toyctl().succeeds("up", "--skip-cache");
      }
      List<Request> requests = assertOpened(store, transcript, StoredDataRecorder.AT_KILL);
      Path earlier = store.directory().resolve(StoredDataRecorder.BACKUPS_BEFORE_RESTORE);
      if (Files.exists(earlier)) {
        // The store lacks an order of these backups, but its restore has listed that one.
        store.toyctl().succeeds("backup", "compare", "--dir=" + earlier);
      }

      Path released = backup(copy, StoredDataRecorder.BACKUP_AT_KILL);
      assertBackupBeginsWith(store, released);
      long next = manifest(released).at("/orders/count").asLong();
      for (String sale : List.of(WRITTEN, UNWRITTEN)) {
        for (String state : List.of("reserved", "extended", "expired")) {
          JsonNode paid = confirm(transcript, withKey(requests, sale + "-" + state)).json();
          assertThat(paid.findValuesAsString("order_number"))
              .as("%s", paid)
              .containsExactly("" + next, "" + (next + 1));
          next += 2;
        }
      }
      for (String sale : salesWith("drawn", requests)) {
        RecordedQueues queues = new RecordedQueues(transcript, requests, sale);
        queues.assertNextInLineHasItsTurn();
        queues.assertOpeningDraws(true);
      }
      assertHasTickets(transcript, requests, WRITTEN);
      assertHasTickets(transcript, requests, UNWRITTEN);
      next += assertTasksEnd(store, transcript, requests, released, true);
      assertSells(store, transcript, requests, next);
      assertThat(RecordedStore.checkArchive(store)).isEqualTo(ARCHIVED_ORDERS);
      PastEvents.archive(store.toyctl()::run, "--keep=1");
      assertThat(RecordedStore.checkArchive(store)).isEqualTo(next);
    }
  }

  @ParameterizedTest
  @MethodSource("backups")
  @DisplayName("The backup of a release becomes the store that the release made of it, and sells")
  void backupIsRestored(Path zip) throws IOException {
    try (TestStore store = TestStore.prepare();
        Transcript transcript = new Transcript(store, certificates())) {
      ZipFiles.unpack(zip, store.directory());
      Path released = backup(store.directory(), "data-backups");

      restore(store, released);

      List<Request> requests = assertOpened(store, transcript, StoredDataRecorder.AFTER_RESTORE);
      assertRestoredSalesContinue(store, transcript, requests, released, List.of(WRITTEN));
    }
  }

  @ParameterizedTest
  @MethodSource("pieces")
  @DisplayName("The increments of a release's backup bring back all that its store had at the kill")
  void piecesAreRestored(Path zip) throws IOException {
    try (TestStore store = TestStore.prepare();
        Transcript transcript = new Transcript(store, certificates())) {
      ZipFiles.unpack(zip, store.directory());
      Path followed = backup(store.directory(), StoredDataRecorder.BACKUP_WITH_PIECES);
      assertThat(manifest(followed).at("/orders/hash"))
          .as("the backup without its increments has only the first sale")
          .isEqualTo(manifest(backup(store.directory(), "data-backups")).at("/orders/hash"));
      assertThat(followed.resolve("pieces/000000/000000002.jsonl.gz")).exists();

      restore(store, followed, "--dir=" + followed.getParent());

      List<Request> requests = assertOpened(store, transcript, StoredDataRecorder.AFTER_PIECES);
      assertThat(salesWith("payout", requests)).containsExactly(WRITTEN, UNWRITTEN);
      Path atKill = backup(store.directory(), StoredDataRecorder.BACKUP_AT_KILL);
      assertRestoredSalesContinue(store, transcript, requests, atKill, List.of(WRITTEN, UNWRITTEN));
    }
  }

  @ParameterizedTest
  @FieldSource("FURTHER_STORES")
  @LongSuite.Upgrades
  @DisplayName("The other killed stores of the releases open too")
  void furtherKilledStoreOpens(String name, @TempDir Path copy) throws IOException {
    killedStoreOpens(ReleaseFiles.DIRECTORY.resolve(name), copy);
  }

  @ParameterizedTest
  @FieldSource("FURTHER_BACKUPS")
  @LongSuite.Upgrades
  @DisplayName("The other backups of the releases are restored too")
  void furtherBackupIsRestored(String name) throws IOException {
    backupIsRestored(ReleaseFiles.DIRECTORY.resolve(name));
  }

  @ParameterizedTest
  @FieldSource("FURTHER_PIECES")
  @LongSuite.Upgrades
  @DisplayName("The other increments of the releases are restored too, on both engines")
  void furtherPiecesAreRestored(String name) throws IOException {
    piecesAreRestored(ReleaseFiles.DIRECTORY.resolve(name));
  }

  /**
   * Replaces the unpacked store by the newest restore point of the backups, with a backup's
   * settings.
   */
  private static void restore(TestStore store, Path backup, String... options) throws IOException {
    Files.move(store.data(), store.data().resolveSibling("lost"));
    Path settings = store.directory().resolve("settings.yaml");
    Files.writeString(settings, withNewCertificates(backup.resolve("settings.yaml")));
    String[] command =
        Stream.concat(Stream.of("backup", "restore", "--config=" + settings), Stream.of(options))
            .toArray(String[]::new);
    store.toyctl().succeeds(command);
    store.toyctl().succeeds("up", "--skip-cache");
  }

  /** The restored store must have all that this backup has, and no reservation. */
  private static void assertRestoredSalesContinue(
      TestStore store,
      Transcript transcript,
      List<Request> requests,
      Path released,
      List<String> sales)
      throws IOException {
    assertBackupBeginsWith(store, released);
    for (String sale : sales) {
      for (String state : List.of("reserved", "extended", "expired")) {
        JsonNode refused = confirm(transcript, withKey(requests, sale + "-" + state)).json();
        assertThat(refused.at("/error/reason").asString()).as("%s", refused).isEqualTo("expired");
      }
    }
    for (String sale : salesWith("drawn", requests)) {
      new RecordedQueues(transcript, requests, sale).assertOpeningDraws(false);
    }
    for (String sale : sales) {
      assertHasTickets(transcript, requests, sale);
    }
    assertTasksEnd(store, transcript, requests, released, false);
    assertSells(store, transcript, requests, manifest(released).at("/orders/count").asLong());
    String operator = requests.getLast().secret();
    FeedSums.assertReported(path -> transcript.send(Request.get(operator, path)));
  }

  private static String withNewCertificates(Path file) throws IOException {
    return Files.readString(file)
        .replace(StoredDataRecorder.CERTIFICATES.toString(), certificates().toString());
  }

  private static Path backup(Path directory, String backups) throws IOException {
    return RecordedStore.newestBackup(directory.resolve(backups));
  }

  private static JsonNode manifest(Path backup) throws IOException {
    return Json.mapper().readTree(backup.resolve("manifest.json").toFile());
  }

  /** These replicas must apply the release's entries of the second sale with today's code. */
  private static void assertStoppedReplicasLackTheSecondSale(Path directory) throws IOException {
    Path data = directory.resolve("data");
    assertThat(DatabaseFiles.rows(data, "order-1", "orders", "SELECT COUNT(*) FROM journal"))
        .containsExactly(
            manifest(backup(directory, "data-backups")).at("/journal/count").asString());
    assertThat(DatabaseFiles.rows(data, "catalog", "catalog", "SELECT name FROM product_changes"))
        .anyMatch(name -> name.startsWith(WRITTEN))
        .noneMatch(name -> name.startsWith(UNWRITTEN));
  }

  /** Fails unless the started store answers as the release did. Returns the requests. */
  private static List<Request> assertOpened(TestStore store, Transcript transcript, String answers)
      throws IOException {
    RecordedStore.awaitHealthy(store);
    if (RecordedStore.isForOneServer(store)) {
      List<String> processes = store.status().at("/cluster/nodes").findValuesAsString("pid");
      assertThat(processes).containsOnly(processes.getFirst());
    }
    store.assertExact();
    return transcript.assertSameAnswers(store.directory().resolve(answers));
  }

  /** A backup has every field of the orders and of the journal, with their running hashes. */
  private static void assertBackupBeginsWith(TestStore store, Path released) throws IOException {
    store.toyctl().succeeds("backup", "create", "--dir=" + store.directory().resolve("new"));
    Path today = backup(store.directory(), "new");
    assertThat(manifest(today).at("/orders/hash")).isEqualTo(manifest(released).at("/orders/hash"));
    assertThat(journal(today)).startsWith(journal(released).toArray(String[]::new));
  }

  private static List<String> journal(Path backup) throws IOException {
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(backup.resolve("journal.jsonl.gz")))) {
      return new String(in.readAllBytes(), UTF_8).lines().toList();
    }
  }

  /** Returns the number of new orders. */
  private static int assertTasksEnd(
      TestStore store,
      Transcript transcript,
      List<Request> requests,
      Path released,
      boolean keepsReservations)
      throws IOException {
    // Backups have format 7 from release 2.0.0 on.
    boolean refundedValue = manifest(released).required("format").asInt() >= 7;
    int orders = 0;
    for (String sale : salesWith("call-off", requests)) {
      RecordedTasks tasks = new RecordedTasks(transcript, requests, sale);
      tasks.assertAdmissionsAndAmountsBind(refundedValue);
      orders += tasks.assertExchangesEnd(keepsReservations);
      tasks.assertCallOffEnds(store.toyctl());
    }
    for (String sale : salesWith("payout", requests)) {
      new RecordedTasks(transcript, requests, sale).assertExchangeCallOffAndPayoutAreWhole();
    }
    for (String sale : salesWith("parts", requests)) {
      new RecordedTasks(transcript, requests, sale).assertRefundsInPartsAreWhole();
    }
    return orders;
  }

  /** The sales that have used this key. Empty for a release that lacked the feature. */
  private static List<String> salesWith(String key, List<Request> requests) {
    return Stream.of(WRITTEN, UNWRITTEN)
        .filter(sale -> requests.stream().anyMatch(r -> (sale + "-" + key).equals(r.key())))
        .toList();
  }

  static Request withKey(List<Request> requests, String key) {
    return requests.stream().filter(request -> key.equals(request.key())).findFirst().orElseThrow();
  }

  /** Pays for the checkout that a request has created, even if it is late. */
  private static TestStore.Answer confirm(Transcript transcript, Request creation) {
    String path = "/checkouts/" + transcript.data(creation).get("id").asString() + "/confirm";
    return transcript.send(Request.post(creation.secret(), path, null, "{'if_expired':'retry'}"));
  }

  /** The sale has cancelled first one and then two of an order's four units at 13.75. */
  private static void assertHasTickets(Transcript transcript, List<Request> requests, String sale) {
    Request purchase = withKey(requests, sale + "-cancelled");
    String shop = purchase.secret();
    String order = "/orders/" + transcript.data(purchase).get("order_number");
    String refunds = order + "/cancellations";
    JsonNode tickets = transcript.data(Request.get(shop, order + "/tickets"));
    assertThat(tickets)
        .map(ticket -> scan(transcript, shop, ticket, ticket.get("name").asString()))
        .containsExactly("1", "cancelled", "cancelled", "cancelled");

    transcript.data(Request.post(shop, refunds, "amount", "{'quantity':0,'amount':10}"));
    JsonNode refused =
        transcript.send(Request.post(shop, refunds, "more", "{'quantity':0,'amount':4}")).json();
    assertThat(refused.at("/error/remaining_amount").asDouble()).as("%s", refused).isEqualTo(3.75);
    assertThat(transcript.data(Request.get(shop, refunds + "?view=all")))
        .map(made ->
            made.get("number") + " " + made.get("units") + " " + made.get("amount").asDouble())
        .containsExactly("1 [4] 13.75", "2 [2,3] 27.5", "3 [] 10.0");

    if (salesWith("drawn", requests).contains(sale)) {
      JsonNode family = transcript.data(withKey(requests, sale + "-family"));
      assertThat(
              transcript.data(
                  Request.get(shop, "/orders/" + family.get("order_number") + "/tickets")))
          .map(ticket -> scan(transcript, shop, ticket, sale + " Hall"))
          .containsExactly("4", "cancelled");
    }
  }

  /** Returns the places that were admitted, or the reason of the refusal. */
  private static String scan(Transcript transcript, String secret, JsonNode ticket, String at) {
    String code = ticket.get("code").asString();
    String body = "{'code':'%s','at':'%s'}".formatted(code, at);
    TestStore.Answer answer = transcript.send(Request.post(secret, "/admissions", code, body));
    return answer.json().at(answer.status() == 200 ? "/data/places" : "/error/reason").asString();
  }

  private static void assertSells(
      TestStore store, Transcript transcript, List<Request> requests, long next)
      throws IOException {
    Request old = withKey(requests, WRITTEN + "-at-once");
    JsonNode bought = transcript.data(new Request(old.secret(), old.path(), "new", old.body()));
    assertThat(bought.findValuesAsString("order_number")).containsExactly("" + next);
    store
        .toyctl()
        .succeeds(
            "order",
            "cancel",
            "" + (next - 1),
            "1",
            "--restock",
            "--even-if-used",
            store.proofOption(next - 1));
    store.assertExact();
    assertThat(RecordedStore.setAside(store)).isEmpty();
  }
}
