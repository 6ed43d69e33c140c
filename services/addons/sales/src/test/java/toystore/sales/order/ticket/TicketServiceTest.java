package toystore.sales.order.ticket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;
import toystore.internal.codec.Json;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ApiException;
import toystore.internal.id.Uuids;
import toystore.internal.message.Found;
import toystore.internal.message.OrderHead;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.catalog.Door;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.TicketEntry;
import toystore.internal.stored.journal.TicketSecret;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.ticket.DroppedTicket;
import toystore.internal.stored.ticket.TicketStep;
import toystore.internal.time.Deadline;
import toystore.order.log.FullOrders;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.TestBackup;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.Basket;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;
import toystore.sales.message.TicketAnswer;
import toystore.sales.message.TicketCode;
import toystore.sales.message.TicketRequest;
import toystore.sales.order.feed.FeedGaps;
import toystore.sales.order.feed.FeedReader;

/** A leader with a real file. Order 0 has two passes, each for two people on two evenings. */
class TicketServiceTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Path directory;
  private final Map<String, Door> doors = new HashMap<>();
  @AutoClose private InstantLog log;

  TicketServiceTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    log = new InstantLog(directory);
    log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.TICKETS));
    service().chooseSecret();
    List<PoolShare.Part> parts = List.of(new PoolShare.Part(0, 2));
    var held =
        new CheckoutStep.Held(
            Uuids.fresh(),
            1,
            Uuids.fresh(),
            List.of(new BasketHold.Quote(6_000, 1, 0), new BasketHold.Quote(500, 1, 0)),
            Stream.of("Friday", "Saturday")
                .map(pool -> new BasketHold.HeldPool(new PoolShare(pool, 4, parts), 0))
                .toList());
    var lines = List.of(new Basket.Line("Pass", 2), new Basket.Line("Poster", 3));
    var create = new CheckoutRequest.Create(Uuids.fresh(), lines, "ann", null, 60, null, true);
    var _ = sell(new CheckoutStep(create, held, null));
  }

  private TicketService service() {
    return new TicketService(
        log.state(), log.proposer(), () -> pool -> doors.getOrDefault(pool, Door.FOR_ALL));
  }

  private CheckoutAnswer sell(CheckoutStep step) throws Exception {
    return log.proposer().sell(List.of(step), List.of(), TIMEOUT).getFirst();
  }

  private CheckoutAnswer cancel(CheckoutRequest.Cancel cancel) throws Exception {
    LoggedOrder order = requireNonNull(log.state().lookup().byNumber(cancel.order()));
    return sell(
        new CheckoutStep(cancel, null, new FullOrders(log.state().journal()).bought(order)));
  }

  private static CheckoutRequest.Cancel refund(int quantity, @Nullable RefundDetails details) {
    return new CheckoutRequest.Cancel(
        Uuids.fresh(), 0, quantity, false, null, details, "office", null);
  }

  private void buyPoster() {
    var entry = new OrderLogCommand.Entry(Uuids.fresh(), Uuids.fresh(), "Poster", 1, 1, 1, 1);
    log.commit(new OrderLogCommand.Place(1, 1L, List.of(entry)));
  }

  private static List<Ticket> tickets(Found<List<Ticket>> page) {
    return page.data();
  }

  private TicketCode code(long order, int unit) {
    return TicketCode.parse(
        tickets(new TicketReader(log.state(), 1).page(order, 1, null, null, 10, true))
            .get(unit - 1)
            .code());
  }

  private static TicketRequest admit(TicketCode code, String at) {
    return new TicketRequest.Scan(Uuids.fresh(), code, at, false, "north", null);
  }

  private static TicketRequest undo(TicketCode code, String at) {
    return new TicketRequest.Scan(Uuids.fresh(), code, at, true, "north", null);
  }

  private static TicketRequest undo(TicketCode code, String at, String admission) {
    return new TicketRequest.Scan(Uuids.fresh(), code, at, true, "north", admission);
  }

  private static TicketRequest replace(long order, int unit) {
    return new TicketRequest.Replace(Uuids.fresh(), order, unit, "office");
  }

  private TicketAnswer decide(TicketRequest request) throws Exception {
    return service().decide(List.of(request), Deadline.in(TIMEOUT)).getFirst();
  }

  /** The answers to one batch. Also fails unless exactly the new successes add a record. */
  private List<String> answers(TicketRequest... requests) throws Exception {
    long before = log.state().journal().count();
    List<String> answers =
        service().decide(List.of(requests), Deadline.in(TIMEOUT)).stream()
            .map(answer ->
                switch (answer) {
                  case TicketAnswer.Done done -> done.replayed() ? "again" : "done";
                  case TicketAnswer.Refused refused -> refused.reason().toString();
                  case TicketAnswer.Failed failed -> Integer.toString(failed.problem().code());
                  case TicketAnswer.Undecided _ -> "undecided";
                })
            .toList();
    assertThat(log.state().journal().count() - before)
        .isEqualTo(Collections.frequency(answers, "done"));
    return answers;
  }

  private AdmissionCount count(String at) {
    return new TicketIndex(log.state().journal()).admitted(at);
  }

  @Test
  @DisplayName("A pool without a door admits nobody, but answers a repeated key and an undo")
  void noDoorNoAdmission() throws Exception {
    TicketRequest first = admit(code(0, 1), "Friday");
    Ticket admitted = ((TicketAnswer.Done) decide(first)).ticket();
    doors.put("Friday", Door.NONE);

    assertThat(decide(first)).isEqualTo(new TicketAnswer.Done(admitted, true));
    assertThat(
            answers(
                admit(code(0, 2), "Friday"),
                admit(code(0, 2), "Saturday"),
                undo(code(0, 1), "Friday")))
        .containsExactly("wrong_place", "done", "done");
    assertThat(count("Friday")).isEqualTo(new AdmissionCount("Friday", 0, 0));
  }

  @Test
  @DisplayName("A ticket with an evening gets in at another pool only if the seller gave it a door")
  void onlyAtEvenings() throws Exception {
    doors.putAll(Map.of("Friday", Door.EVENING, "Saturday", Door.WITHOUT_EVENING));
    assertThat(answers(admit(code(0, 1), "Saturday"), admit(code(0, 1), "Friday")))
        .containsExactly("wrong_place", "done");

    doors.put("Saturday", Door.FOR_ALL);
    assertThat(answers(admit(code(0, 1), "Saturday"))).containsExactly("done");

    doors.putAll(Map.of("Friday", Door.WITHOUT_EVENING, "Saturday", Door.WITHOUT_EVENING));
    assertThat(answers(admit(code(0, 2), "Saturday"))).containsExactly("done");
  }

  @Test
  @DisplayName("A ticket whose pools are all unlimited gets in at its product")
  void unlimitedPools() throws Exception {
    doors.put("Friday", Door.UNLIMITED);
    assertThat(answers(admit(code(0, 1), "Friday"), admit(code(0, 1), "Pass")))
        .containsExactly("wrong_place", "wrong_place");

    doors.put("Saturday", Door.UNLIMITED);
    assertThat(
            answers(admit(code(0, 1), "Pass"), admit(code(0, 1), "Pass"), undo(code(0, 1), "Pass")))
        .containsExactly("done", "already_admitted", "done");
  }

  @Test
  @DisplayName("A pass gets in once at each of its pools, also after a restart, until an undo")
  void onceAtEachPlace() throws Exception {
    TicketCode pass = code(0, 1);

    assertThat(answers(admit(pass, "Friday"), admit(pass, "Friday"), admit(pass, "Saturday")))
        .containsExactly("done", "already_admitted", "done");
    log.restart();
    assertThat(answers(admit(pass, "Friday"), admit(code(0, 2), "Friday")))
        .containsExactly("already_admitted", "done");
    assertThat(count("Friday")).isEqualTo(new AdmissionCount("Friday", 2, 4));
    assertThat(answers(undo(pass, "Friday"), undo(pass, "Friday")))
        .containsExactly("done", "not_admitted");
    assertThat(count("Friday")).isEqualTo(new AdmissionCount("Friday", 1, 2));

    Ticket ticket = ((TicketAnswer.Done) decide(admit(pass, "Friday"))).ticket();
    assertThat(ticket.places()).isEqualTo(2);
    assertThat(ticket.admissions().stream().map(each -> each.at() + " " + each.by()))
        .containsExactly("Saturday north", "Friday north");
  }

  @Test
  @DisplayName("An undo that names its admission takes back no other, once all replicas know that")
  void undoNamesItsAdmission() throws Exception {
    TicketCode pass = code(0, 1);
    String older = "2001-01-01T19:00:00Z";
    assertThat(answers(admit(pass, "Friday"), undo(pass, "Friday", older)))
        .containsExactly("done", "done");
    log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.SAFE_RESCUES));
    String present =
        ((TicketAnswer.Done) decide(admit(pass, "Friday"))).ticket().admissions().getFirst().time();
    log.restart();

    var refused = (TicketAnswer.Refused) decide(undo(pass, "Friday", older));
    assertThat(refused.error("Friday")).hasMessageContaining("another admission");
    TicketRequest meant = undo(pass, "Friday", present);
    assertThat(answers(meant, admit(pass, "Friday"), meant))
        .containsExactly("done", "done", "again");
  }

  @Test
  @DisplayName("Only a ticket that took no units of a pool is admitted at its own product")
  void placeIsAPoolOrTheProduct() throws Exception {
    assertThat(
            answers(
                admit(code(0, 1), "Pass"),
                admit(code(0, 1), "Sunday"),
                admit(code(1, 1), "Friday"),
                admit(code(1, 1), "Poster")))
        .containsExactly("wrong_place", "wrong_place", "wrong_place", "done");
  }

  @Test
  @DisplayName("A repeated success changes nothing, even after an undo, and a key has one body")
  void keysWork() throws Exception {
    TicketCode pass = code(0, 1);
    TicketRequest first = admit(pass, "Friday");

    assertThat(
            answers(
                first,
                first,
                undo(pass, "Friday"),
                first,
                new TicketRequest.Scan(first.keyId(), code(0, 2), "Friday", false, "north", null)))
        .containsExactly("done", "again", "done", "again", "422");
    assertThat(((TicketAnswer.Done) decide(first)).ticket().admissions()).isEmpty();
  }

  @Test
  @DisplayName("A refusal has the first reason that applies, and a cancelled ticket allows an undo")
  void reasonsHaveTheirOrder() throws Exception {
    TicketCode old = code(0, 2);
    var _ = answers(admit(old, "Friday"), replace(0, 2));
    TicketCode pass = code(0, 2);
    assertThat(answers(admit(pass, "Friday"))).containsExactly("already_admitted");
    var _ = cancel(refund(2, null));

    assertThat(
            answers(
                admit(old, "Sunday"),
                undo(old, "Friday"),
                admit(pass, "Sunday"),
                admit(pass, "Friday"),
                replace(0, 2),
                undo(pass, "Friday"),
                admit(pass, "Friday")))
        .containsExactly(
            "replaced", "replaced", "cancelled", "cancelled", "cancelled", "done", "cancelled");
  }

  @Test
  @DisplayName("No answer to a replaced code shows a newer one")
  void replacedCodeLearnsNothing() throws Exception {
    TicketCode first = code(0, 1);
    TicketRequest admitted = admit(first, "Friday");
    TicketRequest replaced = replace(0, 1);
    var _ = answers(admitted, replaced);
    TicketCode second = code(0, 1);
    String third = ((TicketAnswer.Done) decide(replace(0, 1))).ticket().code();

    assertThat(List.of(first.text(), second.text(), third)).doesNotHaveDuplicates();
    assertThat(((TicketAnswer.Done) decide(admitted)).ticket().code()).isEqualTo(first.text());
    assertThat(((TicketAnswer.Done) decide(replaced)).ticket().code()).isEqualTo(third);
    for (TicketCode old : List.of(first, second)) {
      assertThat(((TicketAnswer.Refused) decide(admit(old, "Saturday"))).ticket().code())
          .isEqualTo(old.text());
      assertThatThrownBy(() -> new TicketReader(log.state(), 1).ticket(old))
          .isInstanceOfSatisfying(
              ApiException.class,
              e ->
                  assertThat(String.valueOf(e.refusal()))
                      .contains("replaced", old.text())
                      .doesNotContain(third));
    }
    assertThat(new TicketReader(log.state(), 1).ticket(TicketCode.parse(third)).admissions())
        .hasSize(1);
  }

  @Test
  @DisplayName("A signature fits no other ticket, and an archived order has none")
  void unknownCodes() throws Exception {
    TicketCode pass = code(0, 1);
    String signature = pass.signature();

    assertThat(
            answers(
                admit(new TicketCode(signature, 0, 2), "Friday"),
                admit(new TicketCode(signature, 0, 3), "Friday"),
                admit(new TicketCode(signature, 1, 1), "Poster"),
                admit(new TicketCode(signature, 9, 1), "Friday"),
                replace(0, 3),
                replace(9, 1),
                admit(pass, "Friday")))
        .containsExactly("404", "404", "404", "404", "404", "404", "done");

    var _ = log.proposer().archive(0, 1, requireNonNull(log.state().lookup().byNumber(0)).hash());
    assertThat(answers(admit(pass, "Saturday"), replace(0, 1))).containsExactly("410", "410");
    assertThatThrownBy(() -> code(0, 1)).hasMessageContaining("archived");
  }

  @Test
  @DisplayName("A leader looks for a ticket again after it has applied all earlier entries")
  void lateOrderIsFound() throws Exception {
    log.atBarrier(this::buyPoster);

    assertThat(answers(replace(2, 1))).containsExactly("done");
  }

  private Path backup() throws IOException {
    Path backup = Files.createDirectory(directory.resolve("backup"));
    OrderLog state = log.state();
    long records = state.journal().count();
    TestBackup.write(
        backup,
        state.lookup().after(-1, 10),
        2,
        state.head().hash(),
        state.applied().index(),
        TestBackup.journal(backup, state.journal().between(0, records).toList()));
    return backup;
  }

  private void restore(Path backup) throws IOException {
    log.close();
    log = new InstantLog(Files.createDirectory(directory.resolve("restored")));
    log.restore(backup);
  }

  /** The file with all changes of tickets after a moment. */
  private String droppedAfter(OrderHead moment) {
    Map<List<Number>, List<DroppedTicket.Change>> byTicket = new LinkedHashMap<>();
    var journal = log.state().journal();
    for (JournalRecord record : journal.between(moment.records(), journal.count()).toList()) {
      TicketEntry entry = (TicketEntry) record.entry();
      byTicket
          .computeIfAbsent(List.of(entry.order(), entry.unit()), _ -> new ArrayList<>())
          .add(new DroppedTicket.Change(entry, TicketEntry.Original.of(record)));
    }
    return Stream.concat(Stream.of(moment), byTicket.values().stream().map(DroppedTicket::new))
        .map(line -> new String(Json.toJson(line), UTF_8))
        .collect(Collectors.joining("\n"));
  }

  /** Lets a leader with this file repeat its changes, and returns the number of new records. */
  private long repeat(String dropped, boolean withOriginals) throws Exception {
    Path file = Files.writeString(directory.resolve(DroppedTicket.FILE), dropped);
    long before = log.state().journal().count();
    new TicketRepetition(log.state(), log.proposer(), file, () -> withOriginals).complete();
    assertThat(file).doesNotExist();
    return log.state().journal().count() - before;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("A restored store repeats dropped changes once, and never after a later decision")
  void repeatsDroppedChanges(boolean withOriginals) throws Exception {
    var _ = answers(replace(0, 1));
    Path backup = backup();
    TicketCode stolen = code(0, 1);
    TicketCode used = code(0, 2);
    TicketRequest scan = admit(used, "Friday");
    var _ = answers(admit(stolen, "Friday"), undo(stolen, "Friday"), replace(0, 1), scan);
    TicketCode own = code(0, 1);
    Ticket admitted = new TicketReader(log.state(), 1).ticket(used);
    long admittedMs = Instant.parse(admitted.admissions().getFirst().time()).toEpochMilli();
    await().until(() -> System.currentTimeMillis() > admittedMs);
    String dropped = droppedAfter(BackupFiles.open(backup).manifest().head());
    restore(backup);
    log.proposer().beginJournal(TIMEOUT);

    assertThat(repeat(dropped, withOriginals)).isEqualTo(4);
    log.restart();
    assertThat(answers(admit(stolen, "Friday"), admit(used, "Friday"), scan, admit(own, "Friday")))
        .containsExactly("replaced", "already_admitted", "again", withOriginals ? "done" : "404");
    assertThat(new TicketReader(log.state(), 1).ticket(used).equals(admitted))
        .isEqualTo(withOriginals);

    // The next leader's host has reached other backups, which know a further admission.
    assertThat(answers(undo(used, "Friday"))).containsExactly("done");
    String keyId = scan.keyId().toString();
    assertThat(dropped).contains(keyId);
    assertThat(repeat(dropped.replace(keyId, Uuids.fresh().toString()), true)).isZero();
  }

  @Test
  @DisplayName("The dropped changes of another restore are not repeated")
  void ignoresOtherRestore() throws Exception {
    Path backup = backup();
    OrderHead own = BackupFiles.open(backup).manifest().head();
    var _ = answers(replace(0, 1));
    String moreOrders = droppedAfter(new OrderHead(0, 3, "", own.records(), own.recordHash()));
    String otherRecords = droppedAfter(new OrderHead(0, 2, "", own.records(), RunningHash.START));
    restore(backup);

    assertThat(repeat(moreOrders, true)).isZero();
    assertThat(repeat(otherRecords, true)).isZero();
  }

  @Test
  @DisplayName("A restore keeps the codes of its backup, and never issues a lost one again")
  void restoreLosesCodesForEver() throws Exception {
    Path backup = backup();
    TicketCode kept = code(0, 1);
    TicketRequest replace = replace(0, 1);
    var _ = answers(replace);
    buyPoster();
    List<TicketCode> lost = List.of(code(0, 1), code(2, 1));

    restore(backup);
    log.proposer().beginJournal(TIMEOUT);
    service().chooseSecret();

    assertThat(answers(admit(kept, "Friday"), replace)).containsExactly("done", "done");
    buyPoster();
    assertThat(answers(admit(lost.get(0), "Saturday"), admit(lost.get(1), "Poster")))
        .containsExactly("404", "404");
  }

  @Test
  @DisplayName("The store keeps its first secret, and a code keeps its formula")
  void secretAndFormulaStay() throws Exception {
    TicketCode before = code(0, 1);
    TicketSecret other = new TicketSecret(new UUID(1, 2), new UUID(3, 4));

    log.proposer().setSecret(other);

    assertThat(code(0, 1)).isEqualTo(before);
    LoggedOrder order =
        new LoggedOrder(
            41, new UUID(0, 0), new UUID(0, 0), "Pass", 2, 1, 1, 1, 1, RunningHash.START);
    TicketState fresh = new TicketState(false, List.of(), false, List.of(), 0);
    assertThat(new TicketCodes(other).current(order, 2, fresh).text())
        .isEqualTo("11C2DZQYZ2NVV1219");
  }

  @Test
  @DisplayName("Pages of a checkout's tickets follow its lines and units, without gaps")
  void pagesFollowTheLines() {
    TicketReader reader = new TicketReader(log.state(), 1);
    for (int limit = 1; limit <= 6; limit++) {
      List<String> all = new ArrayList<>();
      String after = null;
      do {
        var page = reader.page(0, 2, null, after, limit, true);
        assertThat(tickets(page)).hasSizeBetween(1, limit);
        tickets(page).forEach(ticket -> all.add(ticket.name() + " " + ticket.unit()));
        after = page.next();
      } while (after != null);

      assertThat(all).containsExactly("Pass 1", "Pass 2", "Poster 1", "Poster 2", "Poster 3");
    }
    assertThatThrownBy(() -> reader.page(0, 1, null, "1-1", 5, true))
        .hasMessageContaining("after must");
  }

  @Test
  @DisplayName("The feed has tickets and amounts with the proof of their order, and no code")
  void feedHasThem() throws Exception {
    String start =
        new FeedReader(log.state(), new FeedGaps(log.state().journal()), FeedReader.NOW).id();
    TicketCode pass = code(0, 1);
    var _ = answers(admit(pass, "Friday"), undo(pass, "Friday"), replace(0, 1));
    var _ = cancel(refund(0, new RefundDetails(null, false, 2_000L, false, "rain")));
    var _ = cancel(refund(1, null));

    List<FeedEvent> all =
        new FeedReader(log.state(), new FeedGaps(log.state().journal()), start).next(100);
    assertThat(all)
        .extracting(FeedEvent::type)
        .containsExactly(
            "ticket.admitted",
            "ticket.undone",
            "ticket.replaced",
            "order.refunded",
            "order.cancelled");
    String proof = requireNonNull(log.state().lookup().byNumber(0)).proof();
    assertThat(all)
        .allMatch(event -> new String(Json.toJson(event), UTF_8).contains("\"proof\":\"" + proof));
    assertThat(new String(Json.toJson(all), UTF_8))
        .contains(
            "\"amount\":20.00,\"pay_back\":false,\"once\":\"rain\"",
            "\"units\":[2]",
            "\"by\":\"office\"")
        .doesNotContain(pass.signature(), code(0, 1).signature());
  }

  @Test
  @DisplayName(
      "A repeated cancellation has its amount, whether or not it names details or a client")
  void repeatedCancellation() throws Exception {
    CheckoutRequest.Cancel plain = refund(1, null);
    CheckoutRequest.Cancel withSetup = refund(1, RefundDetails.DEFAULT);
    Refund bare = ((CheckoutAnswer.Refunded) cancel(plain)).view();
    Refund first = ((CheckoutAnswer.Refunded) cancel(withSetup)).view();

    var again = new CheckoutRequest.Cancel(plain.keyId(), 0, 1, false, null, null, null, null);
    assertThat(((CheckoutAnswer.Refunded) cancel(again)).view())
        .returns(first.amount(), Refund::amount)
        .returns(bare.units(), Refund::units)
        .returns(0, Refund::remaining);
    assertThat((CheckoutAnswer.Refunded) cancel(withSetup))
        .returns(first, CheckoutAnswer.Refunded::view)
        .returns(true, CheckoutAnswer.Refunded::replayed);
  }

  @Test
  @DisplayName("After its last allowed change, a ticket only allows an undo")
  void changesAreLimited() {
    TicketState worn =
        new TicketState(
            false,
            List.of(new Ticket.Admission("Friday", "", null)),
            true,
            List.of(),
            Ticket.MAX_CHANGES);

    assertThat(TicketRules.objection(null, worn)).isEqualTo(Refusal.Reason.TOO_MANY);
    assertThat(TicketRules.objection(new TicketStep.Scan(0, "Saturday", 1, false, null), worn))
        .isEqualTo(Refusal.Reason.TOO_MANY);
    assertThat(TicketRules.objection(new TicketStep.Scan(0, "Friday", 1, true, null), worn))
        .isNull();
  }

  @Test
  @DisplayName("A list without codes has all other fields")
  void listsWithoutCodes() throws Exception {
    TicketReader reader = new TicketReader(log.state(), 1);
    Ticket whole = tickets(reader.page(0, 1, null, null, 1, true)).getFirst();
    Ticket shown = tickets(reader.page(0, 1, null, null, 1, false)).getFirst();

    ObjectNode expected = (ObjectNode) Json.tree(Json.toJson(whole));
    assertThat(expected.remove("code")).isNotNull();
    assertThat(Json.tree(Json.toJson(shown))).isEqualTo(expected);
  }

  @Test
  @DisplayName("A reader shows the tickets of one moment, whatever the log adds meanwhile")
  void readerHasOneMoment() throws Exception {
    var _ = answers(admit(code(0, 1), "Friday"));
    var _ = cancel(refund(1, null));
    TicketReader reader = new TicketReader(log.state(), 1);
    List<Ticket> before = tickets(reader.page(0, 1, null, null, 5, true));

    var _ = cancel(refund(1, null));
    var _ = answers(undo(code(0, 1), "Friday"));

    assertThat(tickets(reader.page(0, 1, null, null, 5, true))).isEqualTo(before);
    assertThat(tickets(new TicketReader(log.state(), 1).page(0, 1, null, null, 5, true)))
        .isNotEqualTo(before);
  }
}
