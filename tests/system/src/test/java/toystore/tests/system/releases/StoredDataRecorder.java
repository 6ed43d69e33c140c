package toystore.tests.system.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;
import toystore.tests.system.releases.Transcript.Request;
import toystore.tests.system.rescues.LostServerTest;

/**
 * Writes the stores that {@link StoredDataTest} opens; {@link ReleaseFiles} has the command.
 *
 * <p>A store has certificates and three catalog replicas. It was once restored, which dropped an
 * order and repeated a replacement. It then runs the same sale twice, with every kind of request.
 * Between the two sales, it has the currency JPY for one order. The first sale reaches H2, an
 * archive and a backup. One replica of each group stops in order before the second sale, and the
 * others are killed after it; only a leader has then written it to H2. Beside the data lie a backup
 * of the killed store, and one that has the second sale only in its pieces. {@linkplain Transcript
 * Transcripts} have the answers before the kill, after a restore of the first backup, and after one
 * of the pieces.
 *
 * <p>A store for one server has the settings of {@code config init --one-server}, which lie beside
 * its data. Its only process is killed after the second sale.
 *
 * <p>A report skips the stored sums of a block with archived orders, so {@code ReleasedSumsTest}
 * records a file of its own.
 *
 * <p>A recording has no certificate and no private key. Its transcripts have the secrets of tokens,
 * which open only this recorded store.
 */
final class StoredDataRecorder {
  /** The files of a store name this directory, so it must say nothing about the machine. */
  static final Path CERTIFICATES = Path.of("/tmp/toystore-recorded-certificates");

  static final String ONE_SERVER_SETTINGS = "store.yaml";
  static final String BACKUPS_BEFORE_RESTORE = "backups-before-restore";
  static final String AT_KILL = "at-kill.jsonl";
  static final String BACKUP_AT_KILL = "backup-at-kill";
  static final String AFTER_RESTORE = "after-restore.jsonl";
  static final String BACKUP_WITH_PIECES = "backup-with-pieces";
  static final String AFTER_PIECES = "after-pieces.jsonl";

  /** The names of the two sales. The keys and products of a sale begin with its name. */
  static final String WRITTEN = "written";

  static final String UNWRITTEN = "unwritten";
  static final int ARCHIVED_ORDERS = 4;

  /** Files that describe processes or name directories, and thereby the machine. */
  private static final Pattern OMITTED =
      Pattern.compile(
          "^follower|^data/(logs|run|settings-file|last-backup|following-)"
              + "|lock$|\\.trace\\.db$|^(data/)?[^/]*\\.yaml$");

  private static final Pattern NOTHING = Pattern.compile("(?!)");
  private static final Pattern SET_BY_RESTORE =
      Pattern.compile("\\.(version|own_version|time_ms|until_ms) ");

  private final TestStore store;
  private final Transcript transcript;
  private final String operator;
  private final boolean oneServer;
  private int exchanges;

  /** The requests whose answers a transcript has. A repetition changes only versions. */
  private final List<Request> requests = new ArrayList<>();

  private StoredDataRecorder(
      TestStore store, Transcript transcript, String operator, boolean oneServer) {
    this.store = store;
    this.transcript = transcript;
    this.operator = operator;
    this.oneServer = oneServer;
  }

  /** The settings of a recorded store. */
  static String settings(String engine, Path certificates) {
    return TestStore.engineSetting(engine)
        + "catalog: {replicas: 3}\nsecurity: {certificates: '%s'}\n".formatted(certificates);
  }

  /** Records a store with a copy of these certificates. */
  static void record(String engine, boolean oneServer, Path certificates) throws IOException {
    Files.createDirectory(CERTIFICATES);
    try (TestStore store = TestStore.prepare()) {
      for (Path file : list(certificates)) {
        Files.copy(file, CERTIFICATES.resolve(file.getFileName()));
      }
      Path settings = store.directory().resolve("settings.yaml");
      Files.writeString(
          settings, oneServer ? initOneServer(store, engine) : settings(engine, CERTIFICATES));
      // The order log takes this token over from the file.
      String operator =
          secret(store, "create", "operator", "--role=operate", "--config=" + settings);
      try (Transcript transcript = new Transcript(store, CERTIFICATES)) {
        new StoredDataRecorder(store, transcript, operator, oneServer)
            .fillAndPack(engine, settings);
      }
    } finally {
      for (Path file : list(CERTIFICATES)) {
        Files.delete(file);
      }
      Files.delete(CERTIFICATES);
    }
  }

  /** Writes the settings file of a store for one server, and returns its text. */
  private static String initOneServer(TestStore store, String engine) throws IOException {
    Path file = store.directory().resolve(ONE_SERVER_SETTINGS);
    new ToyctlInTest(List.of("--data=" + store.data()))
        .run("config", "init", file.toString(), "--one-server")
        .succeeded();
    String text =
        Files.readString(file)
            .replace("toys: false", "toys: true")
            .replace("engine: builtin", "engine: " + engine)
            .replaceFirst("certificates: '.*'", "certificates: '" + CERTIFICATES + "'");
    Files.writeString(file, text);
    return text;
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  private void fillAndPack(String engine, Path settings) throws IOException {
    Path directory = store.directory();
    up(settings);
    reserve(operator, "abandoned", "{'lines':[{'name':'Tux','quantity':1}],'expires_in':86400}");
    JsonNode kept =
        transcript.data(Request.post(operator, "/orders", "kept", purchase("Tux", 1, "kept")));
    Path earlier = directory.resolve(BACKUPS_BEFORE_RESTORE);
    run("backup", "create", "--dir=" + earlier);
    Path moment = RecordedStore.newestBackup(earlier);
    transcript.data(Request.post(operator, "/orders", "dropped", purchase("Tux", 1, "dropped")));
    // The restored store repeats this replacement.
    String replace = "/orders/" + kept.get("order_number") + "/tickets/1/replace";
    transcript.data(Request.post(operator, replace, "repeated", "{}"));
    run("backup", "create", "--dir=" + earlier);
    restore("--dir=" + earlier, String.valueOf(moment.getFileName()));

    sell(WRITTEN, "Whale");
    refundInYen(settings);
    long orders = transcript.data(Request.get(operator, "/orders?limit=1000")).size();
    store.assertExact();
    run("archive", "create", "--keep=" + (orders - ARCHIVED_ORDERS));
    run("backup", "create");
    List<Request> atBackup = List.copyOf(requests);
    store.down();

    up(Files.writeString(settings, Files.readString(settings) + "storage: {flush-interval: 1h}"));
    if (!oneServer) {
      run("stop", "order-1", "catalog");
    }
    String pieces = "--dir=" + directory.resolve(BACKUP_WITH_PIECES);
    Process follower =
        new ToyctlProcess(store.toyctl().globalOptions().toArray(String[]::new))
            .start(directory.resolve("follower.log"), "backup", "follow", pieces);
    try {
      awaitCopy();
      sell(UNWRITTEN, "Fox");
      transcript.write(directory.resolve(AT_KILL), withReads(requests), NOTHING);
      awaitCopy();
    } finally {
      follower.destroy();
      Awaitility.await("the end of the follower").until(() -> !follower.isAlive());
    }
    if (oneServer) {
      run("stop", "--kill", "order-1", "catalog", "frontend");
    } else {
      run("stop", "--kill", "order-3", "catalog-3", "order-2", "catalog-2", "frontend");
    }
    run("backup", "create", "--stopped", "--dir=" + directory.resolve(BACKUP_AT_KILL));
    Path zip = ReleaseFiles.newFile((oneServer ? "sale-one-server-" : "sale-") + engine + "-*.zip");
    ZipFiles.add(zip, directory, OMITTED.asPredicate().negate().or(ONE_SERVER_SETTINGS::equals));

    // A backup has the same format on both engines.
    if (engine.equals("builtin")) {
      restore("--dir=" + directory.resolve("data-backups"));
      store.assertExact();
      transcript.write(directory.resolve(AFTER_RESTORE), withReads(atBackup), SET_BY_RESTORE);
      ZipFiles.add(zip, directory, AFTER_RESTORE::equals);
    }
    restore(pieces);
    store.assertExact();
    transcript.write(directory.resolve(AFTER_PIECES), withReads(requests), SET_BY_RESTORE);
    ZipFiles.add(zip, directory, AFTER_PIECES::equals);
  }

  /** Waits until the follower has copied all that has happened so far. */
  private void awaitCopy() {
    long nowMs = System.currentTimeMillis();
    Awaitility.await("the copy").until(() -> LostServerTest.reportedMs(store.data()) > nowMs);
  }

  private void run(String... command) {
    store.toyctl().run(command).succeeded();
  }

  private void up(Path settings) {
    run("up", "--config=" + settings, "--skip-cache");
    RecordedStore.awaitHealthy(store);
  }

  private void restore(String... backup) {
    run("down", "--wipe", "--yes");
    run(Stream.concat(Stream.of("backup", "restore"), Stream.of(backup)).toArray(String[]::new));
    run("up", "--skip-cache");
    RecordedStore.awaitHealthy(store);
  }

  private static String secret(TestStore store, String... arguments) {
    String[] command =
        Stream.of(List.of("token"), List.of(arguments), List.of("-o", "json"))
            .flatMap(List::stream)
            .toArray(String[]::new);
    return store.toyctl().run(command).succeeded().json().required("secret").asString();
  }

  private void sell(String sale, String retired) {
    String shop = changeTokens(sale);
    String ticket = sale + " Bär, groß";
    changeProducts(sale, ticket, retired);
    buy(sale, shop, ticket);
    checkOut(sale, shop, ticket);
    usePools(sale, shop);
    queue(sale, shop);
    useTickets(sale, shop);
    beginExchanges(sale, shop);
    beginCallOff(sale, shop);
    exchangeAndCallOff(sale, shop);
    refundInParts(sale, shop);
    enterStockOnce(sale, shop);
    refundByCard(sale, shop);
    cancel(sale, shop, ticket);
  }

  /** Returns the secret of a token with the role {@code sell}. */
  private String changeTokens(String sale) {
    String overlapping = secret(store, "create", sale, "--role=sell");
    String shop = secret(store, "replace", sale, "--overlap=36500d");
    String buyer = secret(store, "create", sale + "-buyer", "--role=buy");
    String reader = secret(store, "create", sale + "-reader", "--role=read");
    String revoked = secret(store, "create", sale + "-revoked", "--role=buy");
    run("token", "revoke", sale + "-revoked");
    expect(200, Request.get(overlapping, "/checkouts?reference=none"));
    expect(403, Request.get(buyer, "/events"));
    expect(403, Request.post(reader, "/orders", sale, "{'name':'Tux','quantity':1}"));
    expect(401, Request.get(revoked, "/products"));
    // The shop uses the same key for another order.
    post(buyer, "/orders", sale + "-order", "{'name':'Tux','quantity':1}");
    return shop;
  }

  private void changeProducts(String sale, String ticket, String retired) {
    post(
        operator,
        "/product-changes",
        sale + "-products",
        """
        {'changes':[
        {'action':'add','name':'%1$s','price':12.5,'quantity':40,'restock':'never','limit':9},
        {'action':'price','name':'%1$s','price':13.75},
        {'action':'restock','name':'%1$s','quantity':5},
        {'action':'set','name':'%1$s','limit':4},
        {'action':'adjust','name':'%1$s','quantity':-2,'reason':'torn'},
        {'action':'retire','name':'%2$s'}]}
        """
            .formatted(ticket, retired));
    expect(410, Request.get(operator, "/products/" + retired));
    JsonNode lego = transcript.data(Request.get(operator, "/products/Lego?view=full"));
    post(
        operator,
        "/product-changes",
        sale + "-count",
        "{'changes':[{'action':'count','name':'Lego','quantity':%d,'if_version':%s}]}"
            .formatted(lego.get("quantity").asInt() - 1, lego.get("version")));
  }

  private void buy(String sale, String shop, String ticket) {
    post(shop, "/orders", sale + "-order", "{'name':'Tux','quantity':2}");
    expect(422, Request.post(shop, "/orders", sale + "-order", "{'name':'Tux','quantity':3}"));
    transcript.data(Request.post(shop, "/orders", null, "{'name':'Tux','quantity':3}"));
    post(shop, "/orders", sale + "-customer", purchase(ticket, 2, "Zoë"));
  }

  private static String purchase(String name, int quantity, String customer) {
    return "{'name':'%s','quantity':%d,'customer':'%s'}".formatted(name, quantity, customer);
  }

  /** Leaves a checkout in each state. Its key, customer and reference name that state. */
  private void checkOut(String sale, String shop, String ticket) {
    String basket =
        "{'lines':[{'name':'%s','quantity':2},{'name':'Tux','quantity':1}],".formatted(ticket)
            + "'customer':'%1$s','reference':'cart-%1$s','expires_in':%2$d}";
    List<String> paths = new ArrayList<>();
    for (String state : List.of("expired", "closed", "late")) {
      paths.add(reserve(shop, sale + "-" + state, basket.formatted(state, 1)));
    }
    for (String path : paths) {
      awaitState(shop, path, "expired");
    }
    String retry = "{'if_expired':'retry'}";
    assertThat(transcript.send(Request.post(shop, paths.get(1) + "/confirm", null, "{}")).status())
        .isEqualTo(409);
    expect(409, Request.post(shop, paths.get(1) + "/confirm", null, retry));
    post(shop, paths.get(2) + "/confirm", null, retry);

    reserve(shop, sale + "-reserved", basket.formatted("reserved", 86_400));
    String extended = reserve(shop, sale + "-extended", basket.formatted("extended", 3_600));
    post(shop, extended + "/extend", sale + "-longer", "{'expires_in':80000}");
    post(shop, extended + "/extend", sale + "-no-longer", "{'expires_in':1}");
    String confirmed = reserve(shop, sale + "-confirmed", basket.formatted("confirmed", 3_600));
    post(shop, confirmed + "/confirm", null, "{}");
    expect(409, Request.post(shop, confirmed + "/release", null, "{}"));
    String released = reserve(shop, sale + "-released", basket.formatted("released", 3_600));
    post(shop, released + "/release", null, "{}");
    reserve(
        shop,
        sale + "-at-once",
        "{'lines':[{'name':'Tux','quantity':1}],'expected_total':15.99,'confirm':true}");

    // Each refusal tells how many units the customer has.
    for (String customer : List.of("Zoë", "late", "reserved", "confirmed", "released")) {
      expect(409, Request.post(shop, "/orders", sale + "-over", purchase(ticket, 5, customer)));
    }
  }

  /** Takes and returns units of a pool in each way, and leaves sale times in each state. */
  private void usePools(String sale, String shop) {
    post(
        operator,
        "/product-changes",
        sale + "-pools",
        """
        {'changes':[
          {'action':'add-pool','name':'%1$s Hall','quantity':30,'limit':12,
           'opens_at':'2001-01-01T01:00:00+01:00','closes_at':'2999-01-01T00:00:00Z'},
          {'action':'add','name':'%1$s Family','price':30,'quantity':9,
           'uses':[{'name':'%1$s Hall','quantity':4}]},
          {'action':'add','name':'%1$s Presale','price':8,'quantity':9,
           'uses':[{'name':'%1$s Hall','quantity':1}]},
          {'action':'restock','name':'%1$s Hall','quantity':2}]}
        """
            .formatted(sale));
    String family = sale + " Family";
    String presale = sale + " Presale";
    String late = reserve(shop, sale + "-too-late", basket(presale, "too late", ",'expires_in':1"));
    change(
        sale + "-close",
        "{'action':'set','name':'%s','closes_at':'2002-01-01T00:00:00Z'}".formatted(presale));
    awaitState(shop, late, "expired");
    expect(409, Request.post(shop, late + "/confirm", null, "{'if_expired':'retry'}"));
    reserve(shop, sale + "-pooled", basket(family, "family", ",'expires_in':86400"));
    JsonNode order = post(shop, "/orders", sale + "-family", purchase(family, 2, "family"));
    post(
        shop,
        "/orders/" + order.get("order_number") + "/cancellations",
        sale + "-pool-return",
        "{'quantity':1,'restock':true}");
    // This is beyond the limit also after a restore, which ends the reservation.
    expect(409, Request.post(shop, "/orders", sale + "-over", purchase(family, 3, "family")));
  }

  /** Leaves a draw, a turn, a place, a given-up place, and an entry that waits for its draw. */
  private void queue(String sale, String shop) {
    for (String name : List.of(sale + " Box", sale + " Encore")) {
      change(
          name,
          """
          {'action':'add-pool','name':'%1$s','quantity':1,'queue':true,'pace':600,
           'opens_at':'2999-01-01T00:00:00Z'},
          {'action':'add','name':'%1$s seat','price':5,'quantity':9,
           'uses':[{'name':'%1$s','quantity':1}]}
          """
              .formatted(name));
    }
    String seat = sale + " Box seat";
    String waits = ",'wait':true,'expires_in':86400";
    reserve(shop, sale + "-early", basket(sale + " Encore seat", "early", waits));
    String drawn = reserve(shop, sale + "-drawn", basket(seat, "drawn", waits));
    post(shop, reserve(shop, sale + "-left", basket(seat, "left", waits)) + "/release", null, "{}");
    change(sale + "-open", "{'action':'set','name':'%s Box','opens_at':'none'}".formatted(sale));
    awaitState(shop, drawn, "reserved");
    reserve(shop, sale + "-waiting", basket(seat, "waiting", waits));
  }

  /** Leaves a replaced code, an admission, an undone one, and each kind of refund. */
  private void useTickets(String sale, String shop) {
    String door = secret(store, "create", sale + "-door", "--role=door");
    expect(403, Request.get(door, "/orders"));
    JsonNode bought = post(shop, "/orders", sale + "-guests", purchase(sale + " Family", 3, "gus"));
    String order = "/orders/" + bought.get("order_number");
    List<String> codes =
        transcript.data(Request.get(shop, order + "/tickets")).findValuesAsString("code");
    String scan = "{'code':'%s','at':'" + sale + " Hall','undo':%b}";
    post(door, "/admissions", sale + "-in", scan.formatted(codes.getFirst(), false));
    post(shop, order + "/tickets/1/replace", sale + "-stolen", "{}");
    post(door, "/admissions", sale + "-mistake", scan.formatted(codes.getLast(), false));
    post(door, "/admissions", sale + "-undo", scan.formatted(codes.getLast(), true));

    String refunds = order + "/cancellations";
    String evening = "{'quantity':0,'amount':2.5,'once':'rain'}";
    post(shop, refunds, sale + "-evening", evening);
    // The store passes over the third ticket, which was used.
    post(shop, refunds, sale + "-unused", "{'quantity':1,'restock':true,'if_unused':true}");
    post(
        shop,
        refunds,
        sale + "-cash",
        "{'quantity':1,'restock':false,'units':[3],'if_unused':false,'amount':20,'pay_back':false}");
    expect(409, Request.post(shop, refunds, sale + "-again", evening));
    expect(409, Request.post(shop, refunds, sale + "-too-much", "{'quantity':0,'amount':90}"));
    for (String code : codes) {
      expect(409, Request.post(door, "/admissions", sale + "-copy", scan.formatted(code, false)));
    }
    expect(200, Request.get(shop, order + "/tickets"));
    expect(200, Request.get(shop, refunds + "?view=all"));
    expect(200, Request.get(door, "/admissions?at=" + sale + "%20Hall"));
  }

  /** Sends the requests of the box office, and interrupts an exchange after each step. */
  private void beginExchanges(String sale, String shop) {
    addEvent(sale + " Matinee");
    for (String stage : RecordedTasks.EXCHANGES) {
      JsonNode old =
          post(shop, "/orders", sale + "-old-" + stage, purchase(sale + " Matinee seat", 2, stage))
              .get("order_number");
      String customer = "box-office-exchange-" + ++exchanges;
      String terms =
          ",'reference':'exchange:%s:2:20.00','paid_by':'counter','expected_total':50.00,'expires_in':86400"
              .formatted(old);
      String checkout =
          reserve(
              operator, sale + "-new-" + stage, basket(sale + " Matinee pass", customer, terms));
      String refunds = "/orders/" + old + "/cancellations";
      if (!stage.equals("begun")) {
        String id = checkout.substring("/checkouts/".length());
        post(
            operator,
            refunds,
            sale + "-give-up-" + stage,
            RecordedTasks.CANCEL_OLD_TICKET.formatted(id));
      }
      if (stage.equals("bought")) {
        post(operator, checkout + "/confirm", null, "{'if_expired':'retry'}");
      } else if (stage.equals("owed")) {
        post(operator, checkout + "/release", null, "{}");
      }
      expect(200, Request.get(operator, "/checkouts?customer=" + customer));
      expect(200, Request.get(operator, refunds + "?view=all"));
    }
  }

  /** Sends the requests of a call-off that has reached one of the two orders of each product. */
  private void beginCallOff(String sale, String shop) {
    String pool = sale + " Gala";
    addEvent(pool);
    List<String> refunds = new ArrayList<>();
    for (String progress : List.of("refunded", "due")) {
      for (String product : List.of("seat", "pass")) {
        String key = sale + "-" + product + "-" + progress;
        JsonNode order = post(shop, "/orders", key, purchase(pool + " " + product, 2, progress));
        refunds.add("/orders/" + order.get("order_number") + "/cancellations");
      }
    }
    change(
        sale + "-call-off",
        "{'action':'set','name':'%s','closes_at':'2002-01-01T00:00:00Z'}".formatted(pool));
    String label = ",'reason':'called off','once':'" + callOffLabel(pool) + "'}";
    post(operator, refunds.get(0), sale + "-seat-off", "{'quantity':2,'restock':true" + label);
    post(operator, refunds.get(1), sale + "-pass-off", "{'quantity':0,'amount':15.00" + label);
    refunds.forEach(path -> expect(200, Request.get(operator, path + "?view=all")));
  }

  /** Leaves descriptions, labels, an exchange, a call-off, a payout, and money that is owed. */
  private void exchangeAndCallOff(String sale, String shop) {
    String pool = sale + "-Ball";
    addEvent(pool);
    change(
        sale + "-describe",
        """
        {'action':'set','name':'%1$s','group':'Winter','starts_at':'2999-02-01T19:00:00Z'},
        {'action':'add-pool','name':'%1$s public','quantity':9,'part_of':'%1$s','door':false},
        {'action':'set','name':'%1$s seat','title':'Adult','listed':false}
        """
            .formatted(pool));
    String lines = "{'lines':[{'name':'%s','quantity':2}],'paid_by':'cash',%s}";
    JsonNode sold =
        post(
            shop,
            "/checkouts",
            sale + "-counter",
            lines.formatted(pool + " seat", "'confirm':true"));
    String order = "/orders/" + sold.at("/lines/0/order_number");
    post(
        shop,
        order + "/cancellations",
        sale + "-till",
        "{'quantity':0,'amount':3,'paid_by':'card'}");
    JsonNode made =
        post(
            shop,
            order + "/exchanges",
            sale + "-exchange",
            lines.formatted(pool + " pass", "'units':[1]"));
    Request callOff =
        Request.post(operator, "/pools/" + pool + "/call-off", null, "{'fair_share':true}");
    Awaitility.await().until(() -> transcript.data(callOff).get("done").asBoolean());
    post(shop, order + "/payouts", sale + "-payout", "{'paid_by':'cash'}");
    expect(200, Request.get(shop, order + "/cancellations?view=all"));
    expect(
        200,
        Request.get(shop, "/orders/" + made.at("/checkout/lines/0/order_number") + "/payouts"));
    expect(200, Request.get(shop, order + "/payouts"));
    expect(200, Request.get(shop, order + "/tickets"));
  }

  /** Leaves refunds in three parts: one that is paid out, one that is owed, and a call-off's. */
  private void refundInParts(String sale, String shop) {
    String order = buyWithThreePayers(sale + "-Opera", shop);
    String ticket = "{'quantity':1,'restock':true}";
    post(shop, order + "/cancellations", sale + "-parts", ticket);
    post(shop, order + "/payouts", sale + "-parts-payout", "{'paid_by':'card'}");
    post(shop, order + "/cancellations", sale + "-parts-owed", ticket);

    String calledOff = buyWithThreePayers(sale + "-Revue", shop);
    Request callOff =
        Request.post(
            operator, "/pools/" + sale + "-Revue/call-off", null, "{'cancel_others':true}");
    Awaitility.await().until(() -> transcript.data(callOff).get("done").asBoolean());
    for (String path : List.of("/cancellations?view=all", "/payouts", "/tickets")) {
      expect(200, Request.get(shop, order + path));
      expect(200, Request.get(shop, calledOff + path));
    }
  }

  /**
   * Leaves an unlimited pool and product, an evening with the default close, a pool that yields to
   * evenings, an accepted risk, and an undo that names its admission.
   */
  private void enterStockOnce(String sale, String shop) {
    change(
        sale + "-unlimited",
        """
        {'action':'add-pool','name':'%1$s-Run','quantity':'unlimited','limit':9},
        {'action':'add-pool','name':'%1$s-Play','quantity':9,'starts_at':'2999-03-01T19:00:00Z'},
        {'action':'add-pool','name':'%1$s-Quota','quantity':9},
        {'action':'add-pool','name':'%1$s-Loge','quantity':4,'part_of':'%1$s-Play','door':true},
        {'action':'add','name':'%1$s-Loge seat','price':20,'quantity':'unlimited',
         'allow_oversell':true,
         'uses':[{'name':'%1$s-Run','quantity':1},{'name':'%1$s-Play','quantity':1},
                 {'name':'%1$s-Quota','quantity':1},{'name':'%1$s-Loge','quantity':1}]}
        """
            .formatted(sale));
    JsonNode order = post(shop, "/orders", sale + "-loge", purchase(sale + "-Loge seat", 1, "lou"));
    String tickets = "/orders/" + order.get("order_number") + "/tickets";
    String code = transcript.data(Request.get(shop, tickets)).at("/0/code").asString();
    String scan = "{'code':'" + code + "','at':'" + sale + "-%s'%s}";
    JsonNode in = post(operator, "/admissions", sale + "-play", scan.formatted("Play", ""));
    String undo = ",'undo':true,'admission':'%s'".formatted(in.at("/admissions/0/time").asString());
    post(operator, "/admissions", sale + "-named-undo", scan.formatted("Play", undo));
    // The doors learn of a new pool within two seconds, and admit everybody until then.
    Awaitility.await("the door of the quota")
        .until(() -> scanOnce(scan.formatted("Quota", "")).body().contains("wrong_place"));
    expect(
        409, Request.post(operator, "/admissions", sale + "-quota", scan.formatted("Quota", "")));
    expect(200, Request.get(operator, "/setup-risks"));
  }

  private TestStore.Answer scanOnce(String scan) {
    return transcript.send(
        Request.post(operator, "/admissions", UUID.randomUUID().toString(), scan));
  }

  /** Leaves a refund, an exchange and a payout, of which each has a part by card. */
  private void refundByCard(String sale, String shop) {
    String pool = sale + "-Recital";
    addEvent(pool);
    String lines = "'lines':[{'name':'" + pool + " %s','quantity':%d}],'paid_by':'cash'";
    JsonNode sold =
        post(shop, "/checkouts", pool, "{'confirm':true," + lines.formatted("pass", 3) + "}");
    String order = "/orders/" + sold.at("/lines/0/order_number");
    String refund = "{'quantity':1,'restock':true%s}";
    String byCard = "'paid_by':'cash','by_card':8";
    post(shop, order + "/cancellations", pool + "-refund", refund.formatted("," + byCard));
    post(
        shop,
        order + "/exchanges",
        pool + "-exchange",
        "{'units':[1],'by_card':8," + lines.formatted("seat", 1) + "}");
    post(shop, order + "/cancellations", pool + "-owed", refund.formatted(""));
    post(shop, order + "/payouts", pool + "-payout", "{" + byCard + "}");
    expect(200, Request.get(shop, order + "/cancellations?view=all"));
    expect(200, Request.get(shop, order + "/payouts"));
  }

  /**
   * Leaves a refund that was divided in whole yen. The store then goes on without a currency, so
   * only the stored unit keeps the values of these tickets whole.
   */
  private void refundInYen(Path settings) throws IOException {
    String usual = Files.readString(settings);
    store.down();
    up(Files.writeString(settings, usual + "currency: JPY\n"));
    addEvent("Kabuki");
    JsonNode bought = post(operator, "/orders", "yen", purchase("Kabuki seat", 3, "yui"));
    String order = "/orders/" + bought.get("order_number");
    post(operator, order + "/cancellations", "yen-goodwill", "{'quantity':0,'amount':10}");
    JsonNode refund =
        post(operator, order + "/cancellations", "yen-ticket", "{'quantity':1,'restock':true}");
    assertThat(refund.required("amount").decimalValue()).isEqualByComparingTo("17");
    expect(200, Request.get(operator, order + "/tickets"));
    store.down();
    up(Files.writeString(settings, usual));
  }

  /** Returns an order of three tickets. Of each, the shop took 20, staff 30, and 10 were free. */
  private String buyWithThreePayers(String pool, String shop) {
    addEvent(pool);
    change(
        pool + "-box",
        "{'action':'add','name':'%1$s box','price':60,'quantity':9,'uses':[{'name':'%1$s','quantity':1}]}"
            .formatted(pool));
    JsonNode bought = post(shop, "/orders", pool + "-online", purchase(pool + " seat", 3, "pia"));
    String order = "/orders/" + bought.get("order_number");
    for (String label : List.of("cash", "free")) {
      String exchange =
          "{'units':[1,2,3],'lines':[{'name':'%s %s','quantity':3}],'paid_by':'%s'}"
              .formatted(pool, label.equals("cash") ? "pass" : "box", label);
      JsonNode made = post(shop, order + "/exchanges", pool + "-" + label, exchange);
      order = "/orders/" + made.requiredAt("/checkout/lines/0/order_number");
    }
    return order;
  }

  private static String callOffLabel(String pool) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(pool.getBytes(UTF_8));
      return "call-off:" + HexFormat.of().formatHex(hash, 0, 16);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  private void addEvent(String pool) {
    change(
        pool,
        """
        {'action':'add-pool','name':'%1$s','quantity':20},
        {'action':'add','name':'%1$s seat','price':20,'quantity':20,
         'uses':[{'name':'%1$s','quantity':1}]},
        {'action':'add','name':'%1$s pass','price':50,'quantity':20,
         'uses':[{'name':'%1$s','quantity':1}]}
        """
            .formatted(pool));
  }

  private void change(String key, String changes) {
    post(operator, "/product-changes", key, "{'changes':[" + changes + "]}");
  }

  private static String basket(String name, String customer, String fields) {
    return "{'lines':[{'name':'%s','quantity':1}],'customer':'%s'%s}"
        .formatted(name, customer, fields);
  }

  private void awaitState(String shop, String checkout, String state) {
    Awaitility.await(checkout + " is " + state)
        .until(
            () -> transcript.data(Request.get(shop, checkout)).get("state").asString(),
            state::equals);
  }

  /** The last cancellation returns units, so the catalog has followed all of the sale. */
  private void cancel(String sale, String shop, String ticket) {
    JsonNode order = post(shop, "/orders", sale + "-cancelled", purchase(ticket, 4, "bob"));
    String path = "/orders/" + order.get("order_number") + "/cancellations";
    post(shop, path, sale + "-write-off", "{'quantity':1,'restock':false}");
    post(shop, path, sale + "-return", "{'quantity':2,'restock':true,'reason':'ill'}");
    expect(409, Request.post(shop, path, sale + "-too-many", "{'quantity':2,'restock':true}"));
    expect(409, Request.post(shop, "/orders", sale + "-over", purchase(ticket, 4, "bob")));
    expect(200, Request.get(shop, path));
  }

  /** Creates a checkout, and returns its path. */
  private String reserve(String secret, String key, String basket) {
    String path = "/checkouts/" + post(secret, "/checkouts", key, basket).get("id").asString();
    requests.add(Request.get(secret, path));
    return path;
  }

  private JsonNode post(String secret, String path, @Nullable String key, String body) {
    requests.add(Request.post(secret, path, key, body));
    return transcript.data(requests.getLast());
  }

  /** A new token may need a moment to reach the front end. */
  private void expect(int status, Request request) {
    Awaitility.await(request.toString())
        .until(() -> transcript.send(request).status(), answered -> answered == status);
    requests.add(request);
  }

  /** The lists come last, so they show if a repeated request has had an effect. */
  private List<Request> withReads(List<Request> repeated) {
    Stream<String> paths =
        Stream.of(
            "/orders/0",
            "/orders?view=full&limit=1000",
            "/products?view=full",
            "/product-changes?view=full",
            "/checkouts?state=reserved",
            "/checkouts?customer=late",
            "/checkouts?reference=cart-closed",
            "/checkouts?state=waiting",
            "/pools",
            "/events?limit=1000",
            "/reports/sales",
            "/reports/days?zone=Pacific/Chatham",
            "/reports/takings?zone=UTC&day=" + LocalDate.now(ZoneOffset.UTC),
            "/reports/orders?still_owed=true",
            "/lost-periods",
            "/restores");
    return Stream.concat(repeated.stream(), paths.map(path -> Request.get(operator, path)))
        .toList();
  }
}
