package toystore.sales.order.ticket;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.codec.CborWriter;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.ticket.TicketStep;
import toystore.order.journal.JournalWriter;
import toystore.protocol.api.Refusal;
import toystore.sales.order.checkout.MemoryJournal;
import toystore.tests.support.random.Seeds;

/** The rules on a journal in memory. Each ticket costs 10.00. */
class RefundRulesTest {
  private static final long PRICE = 1_000;

  private MemoryJournal journal = new MemoryJournal();
  private int quantity = 4;
  private boolean takesUsed;

  private JournalWriter writer() {
    return new JournalWriter(journal, journal, new JournalRecord.Stamp(1, 1, 1));
  }

  private void begin(int level) {
    writer().begin();
    writer().raise(level);
  }

  private CheckoutAnswer cancel(int units, @Nullable RefundDetails details) {
    var cancel =
        new CheckoutRequest.Cancel(Uuids.fresh(), 0, units, false, null, details, "ann", takesUsed);
    var order = new OrdersSince.Sale(0, Uuids.fresh(), "Pass", quantity, PRICE, 1);
    return RefundRules.REFUNDS.decide(journal, writer(), cancel, new BoughtOrder(order, null));
  }

  private TicketRules.Outcome scan(int unit, boolean undo) {
    var key = new RequestKey(Uuids.fresh(), Uuids.fresh());
    return new TicketRules(journal, writer())
        .decide(
            new TicketStep(
                key,
                0,
                quantity,
                unit,
                new TicketStep.Scan(0, "Friday", 1, undo, null),
                null,
                null));
  }

  /**
   * Each row has the steps, and the answer to the last one. "cancel" has the quantity and then the
   * fields, with which "old" is a cancellation from before tickets.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cancel:2                                     | 1: [3, 4] 20.00
          admit:4 cancel:2                             | 1: [2, 3] 20.00
          admit:4 undo:4 cancel:2                      | 1: [2, 3] 20.00
          admit:4 admit:2 admit:1 cancel:2             | 1: [3, 4] 20.00
          admit:4 cancel:3 cancel:1                    | 2: [4] 10.00
          admit:4 cancel:3:unused                      | 1: [1, 2, 3] 30.00
          admit:4 undo:4 cancel:4:unused               | already_admitted 4
          admit:1 cancel:1:units=1                     | 1: [1] 10.00
          admit:1 cancel:2:units=1,2:unused            | already_admitted 1
          admit:1 cancel:1 cancel:2:units=1,4:unused   | cancelled 4
          cancel:1:units=4 cancel:1                    | 2: [3] 10.00
          cancel:1:units=5                             | 400
          cancel:3 cancel:2:units=1,2                  | too many, 1 left
          old:1 old:1 cancel:1                         | 3: [2] 10.00
          old:2 cancel:1:units=3                       | cancelled 3
          old:3 cancel:0:cents=1001                    | too_much 1000
          cancel:0:cents=333                           | 1: [] 3.33
          cancel:0:cents=333 cancel:4                  | 2: [1, 2, 3, 4] 36.67
          cancel:0:cents=4000 cancel:1                 | 2: [4] 0.00
          cancel:1:cents=2500                          | 1: [4] 25.00
          cancel:4:cents=0 cancel:0:cents=4000         | 2: [] 40.00
          cancel:4:once=x cancel:4:once=x              | already_refunded 0
          cancel:1:once=x cancel:1:once=y              | 2: [3] 10.00
          cancel:1:cents=9000:once=x cancel:1:once=x   | 1: [4] 10.00
          """)
  @DisplayName("Each sequence gets its answer, and a refusal adds no record")
  void decides(String steps, String expected) {
    assertThat(take(steps)).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4    | admit:1                                              | 1000 1000 1000 1000
          4    | old:1 cancel:1:units=2                               | 1000 0 1000 0
          4    | cancel:0:cents=402                                   | 899 899 900 900
          4    | cancel:1:units=1 cancel:0:cents=100                  | 0 966 967 967
          4    | cancel:0:cents=400 cancel:1:cents=900                | 900 900 900 0
          4    | cancel:0:cents=400 cancel:1                          | 866 867 867 0
          4    | cancel:1:cents=0                                     | 1000 1000 1000 0
          4    | cancel:1:cents=0 cancel:0:cents=1000:once=exchanged  | 1000 1000 1000 0
          4    | cancel:2:cents=0 cancel:0:cents=3000                 | 0 0 0 0
          4    | cancel:0:cents=3997 cancel:1:cents=3                 | 0 0 0 0
          4    | cancel:4:cents=0 cancel:0:cents=1                    | 0 0 0 0
          2000 | admit:4 cancel:1998 cancel:0:cents=3                 | 998 0 0 999
          """)
  @DisplayName("A ticket is worth its price less its part of the refunds")
  void values(int tickets, String steps, String expected) {
    quantity = tickets;
    var _ = take(steps);
    var values =
        new TicketValues(
            journal, new OrdersSince.Sale(0, Uuids.fresh(), "Pass", quantity, PRICE, 1));

    assertThat(Stream.of(1, 2, 3, 4).map(unit -> "" + values.of(unit)))
        .containsExactly(expected.split(" ", -1));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cancel:0:cents=400 cancel:1                    | 2: [4] 9.00
          cancel:0:cents=402 cancel:2:units=1,3          | 2: [1, 3] 17.99
          cancel:0:cents=400 cancel:1:cents=1000         | 2: [4] 10.00
          cancel:1:cents=0 cancel:0:cents=300 cancel:3   | 3: [1, 2, 3] 27.00
          admit:4 cancel:3                               | 1: [1, 2, 3] 30.00
          admit:4 cancel:4                               | already_admitted 4
          admit:1 cancel:1:units=1:cents=5               | already_admitted 1
          admit:1 cancel:0:cents=5                       | 1: [] 0.05
          """)
  @DisplayName("By default, a cancellation refunds the value of its tickets, and takes no used one")
  void safeDefaults(String steps, String expected) {
    begin(FeatureLevel.SAFE_DEFAULTS);

    assertThat(take(steps)).isEqualTo(expected);
  }

  @Test
  @DisplayName("A cancellation takes a used ticket if its request says so")
  void takesUsedOnRequest() {
    begin(FeatureLevel.SAFE_DEFAULTS);
    takesUsed = true;

    assertThat(take("admit:4 cancel:4")).isEqualTo("1: [1, 2, 3, 4] 40.00");
  }

  /** Returns the answer to the last step. */
  private String take(String steps) {
    begin(FeatureLevel.POOLS);
    String answer = "";
    long before = 0;
    for (String step : steps.split(" ", -1)) {
      String[] parts = step.split(":", -1);
      int number = Integer.parseInt(parts[1]);
      if (!parts[0].equals("old")) {
        writer().raise(FeatureLevel.TICKETS);
      }
      before = journal.count();
      switch (parts[0]) {
        case "old" -> assertThat(cancel(number, null)).isInstanceOf(CheckoutAnswer.Refunded.class);
        case "cancel" -> answer = describe(cancel(number, details(parts)));
        default ->
            assertThat(scan(number, parts[0].equals("undo")))
                .isInstanceOf(TicketRules.Changed.class);
      }
    }

    assertThat(journal.count() - before)
        .isEqualTo(answer.isEmpty() || answer.contains("[") ? 1 : 0);
    return answer;
  }

  private static RefundDetails details(String[] parts) {
    Map<String, String> fields = new HashMap<>();
    Stream.of(parts)
        .map(part -> (part + "=").split("=", -1))
        .forEach(pair -> fields.put(pair[0], pair[1]));
    String units = fields.get("units");
    String cents = fields.get("cents");
    return new RefundDetails(
        units == null ? null : Stream.of(units.split(",", -1)).map(Integer::valueOf).toList(),
        fields.containsKey("unused"),
        cents == null ? null : Long.valueOf(cents),
        true,
        "exchanged".equals(fields.get("once")) ? "exchange-amount:1" : fields.get("once"));
  }

  private static String describe(CheckoutAnswer answer) {
    return switch (answer) {
      case CheckoutAnswer.Refunded made ->
          made.view().number() + ": " + made.view().units() + " " + made.view().amount();
      case CheckoutAnswer.NotRefunded(var reason, int unit, long cents) ->
          reason + " " + (reason == Refusal.Reason.TOO_MUCH ? cents : unit);
      case CheckoutAnswer.TooMany(int left) -> "too many, " + left + " left";
      case CheckoutAnswer.Failed(var problem) -> Integer.toString(problem.code());
      default -> answer.toString();
    };
  }

  @Test
  @DisplayName("Before tickets, a cancellation has only what older replicas can read")
  void olderReplicasCanReadIt() {
    begin(FeatureLevel.POOLS);

    var _ = cancel(1, null);

    assertThat(((OrderCancelled) journal.entry(journal.count() - 1)).refund()).isNull();
  }

  @Test
  @DisplayName("A large cancellation passes over a used ticket, and its record stays small")
  void largeCancellationIsSmall() {
    quantity = 5_000;
    begin(FeatureLevel.TICKETS);
    var _ = scan(4_000, false);

    assertThat(describe(cancel(3_000, RefundDetails.DEFAULT))).isEqualTo("1: null 30000.00");

    assertThat(CborWriter.bytes(requireNonNull(journal.last()))).hasSizeLessThan(400);
    OrderTickets tickets = new OrderTickets(journal, 0, quantity);
    assertThat(Stream.of(1_999, 2_000, 4_000, 5_000).map(unit -> tickets.ticket(unit).cancelled()))
        .containsExactly(false, true, false, true);
  }

  @Test
  @DisplayName("In random histories, the cancelled tickets are those that a list of all would have")
  void equalsAListOfAllTickets() {
    Random random = Seeds.random();
    quantity = 8;
    for (int history = 0; history < 100; history++) {
      journal = new MemoryJournal();
      begin(FeatureLevel.POOLS);
      List<Integer> valid = new ArrayList<>(IntStream.rangeClosed(1, quantity).boxed().toList());
      Set<Integer> used = new HashSet<>();
      for (int earlier = random.nextInt(3); earlier > 0; earlier--) {
        var _ = cancel(1, null);
        valid.removeLast();
      }
      writer().raise(FeatureLevel.TICKETS);
      while (!valid.isEmpty()) {
        takeStep(random, valid, used);
        OrderTickets tickets = new OrderTickets(journal, 0, quantity);
        assertThat(IntStream.rangeClosed(1, quantity).filter(u -> !tickets.ticket(u).cancelled()))
            .containsExactlyElementsOf(valid);
      }
    }
  }

  private void takeStep(Random random, List<Integer> valid, Set<Integer> used) {
    if (random.nextInt(3) > 0) {
      int unit = 1 + random.nextInt(quantity);
      boolean undo = random.nextInt(4) == 0;
      if (scan(unit, undo) instanceof TicketRules.Changed && !undo) {
        assertThat(valid).contains(unit);
        used.add(unit);
      }
      return;
    }
    List<Integer> candidates = new ArrayList<>(valid.reversed());
    boolean named = random.nextBoolean();
    if (named) {
      Collections.shuffle(candidates, random);
    } else {
      candidates.sort(Comparator.comparing(used::contains));
    }
    List<Integer> units = candidates.stream().limit(1 + random.nextInt(3)).sorted().toList();
    boolean ifUnused = random.nextBoolean();
    CheckoutAnswer answer =
        cancel(units.size(), new RefundDetails(named ? units : null, ifUnused, null, true, null));
    if (ifUnused && units.stream().anyMatch(used::contains)) {
      assertThat(describe(answer)).startsWith("already_admitted");
    } else {
      assertThat(((CheckoutAnswer.Refunded) answer).row().units()).isEqualTo(units);
      valid.removeAll(units);
    }
  }
}
