package toystore.sales.order.calloff;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.order.log.FullOrders;
import toystore.protocol.api.Refund;
import toystore.sales.order.report.StoreTakings;

/**
 * Sells, exchanges and refunds at random, moves the money that the store names, and keeps its own
 * books of it. It uses none of the store's rules about who pays.
 */
final class MoneyLedger {
  private static final String SHOP = "";
  private static final long[] PRICES = {0, 1, 999, 2_000, 2_000, 3_001, 10_000};

  /** What a buyer has paid in all, and what the shop and staff have taken and not been assigned. */
  private static final class Buyer {
    long paid;
    long atShop;
    long atCounter;
  }

  private static final class Order {
    final Buyer buyer;
    final long price;
    final List<Integer> valid;
    long owed;

    Order(Buyer buyer, CheckoutRow.Line line) {
      this.buyer = buyer;
      this.price = line.unitPriceCents();
      this.valid = IntStream.rangeClosed(1, line.quantity()).boxed().collect(Collectors.toList());
    }
  }

  private final PlayedSeason season;
  private final Random random;
  private final int unitCents;
  private final List<Order> orders = new ArrayList<>();
  private final Map<String, Long> drawers = new TreeMap<>();
  private long followed;

  /**
   * @param unitCents all prices and requested amounts are whole in this unit, and so must be all
   *     amounts of the store
   */
  MoneyLedger(PlayedSeason season, long seed, int unitCents) {
    this.unitCents = unitCents;
    this.season = season;
    this.random = new Random(seed);
  }

  /** Makes one random step, and compares the takings. */
  void step() throws Exception {
    int kind = orders.isEmpty() ? 0 : random.nextInt(10);
    int number = orders.isEmpty() ? 0 : random.nextInt(orders.size());
    if (kind < 2) {
      sell();
    } else if (kind == 2) {
      payOut(number);
    } else if (!orders.get(number).valid.isEmpty()) {
      switch (kind) {
        case 3 ->
            season.cancel(number, 0, details(null, (1L + random.nextInt(1_500)) * unitCents, null));
        case 4 -> season.cancel(number, 1, null);
        case 5 -> {
          List<Integer> units = someTickets(number);
          season.cancel(number, units.size(), details(units, null, any("cash", "card", null)));
        }
        default -> exchange(number, lines());
      }
    }
    follow();
  }

  /** Sells, and exchanges for dearer tickets. Release 1.3.0 moved the right money for these. */
  void sellAndUpgrade() throws Exception {
    sell();
    for (int i = random.nextInt(3); i > 0; i--) {
      Order last = orders.getLast();
      exchange(
          orders.size() - 1,
          List.of(
              new CheckoutRow.Line(
                  "Pass", last.valid.size(), last.price + random.nextInt(3) * 501L, 1)));
    }
    follow();
  }

  /** Calls all evenings off, and pays all that is owed. Nobody may have money left. */
  void callEverythingOff() throws Exception {
    for (String request :
        List.of(
            requireNonNull(any("Sat fair", "Sat Pass=" + 700 * unitCents)),
            "Fri fair",
            "Sun fair")) {
      season.callOff(request);
      follow();
    }
    for (int number = 0; number < orders.size(); number++) {
      payOut(number);
    }
    follow();
    assertThat(orders)
        .allSatisfy(order -> assertThat(order.buyer.paid).as("a buyer's money").isZero());
    assertThat(drawers.values().stream().mapToLong(cents -> cents).sum()).isZero();
    assertThat(
            StoreTakings.net(season.log.state()).values().stream().mapToLong(cents -> cents).sum())
        .isZero();
  }

  private @Nullable String any(@Nullable String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private List<CheckoutRow.Line> lines() {
    List<String> products = new ArrayList<>(List.of("Adult", "Pass"));
    Collections.shuffle(products, random);
    return products.stream()
        .limit(1 + random.nextInt(2))
        .map(name ->
            new CheckoutRow.Line(
                name, 1 + random.nextInt(3), PRICES[random.nextInt(PRICES.length)] * unitCents, 1))
        .toList();
  }

  private List<Integer> someTickets(int number) {
    List<Integer> valid = new ArrayList<>(orders.get(number).valid);
    Collections.shuffle(valid, random);
    return valid.stream().limit(1 + random.nextInt(valid.size())).sorted().toList();
  }

  /** A part by card, or none. It can be too large, and the store then refuses the request. */
  private @Nullable Long byCard() {
    return season.journal().level() >= FeatureLevel.SAFE_RESCUES && random.nextInt(3) == 0
        ? (1L + random.nextInt(1_500)) * unitCents
        : null;
  }

  private RefundDetails details(
      @Nullable List<Integer> units, @Nullable Long cents, @Nullable String label) {
    return new RefundDetails(
        units,
        false,
        cents,
        label == null,
        null,
        label,
        label == null,
        label == null ? null : byCard());
  }

  private void sell() throws Exception {
    String label = any(null, null, "cash", "card", "free");
    CheckoutRow sold = season.sell(lines(), label);
    Buyer buyer = new Buyer();
    sold.lines().forEach(line -> orders.add(new Order(buyer, line)));
    collect(buyer, label, sold.totalCents());
  }

  private void exchange(int number, List<CheckoutRow.Line> lines) throws Exception {
    String label = any("cash", "card", "free");
    if (season.exchange(number, someTickets(number), lines, label, byCard())
        instanceof CheckoutAnswer.Done done) {
      Buyer buyer = orders.get(number).buyer;
      lines.forEach(line -> orders.add(new Order(buyer, line)));
      collect(
          buyer,
          label,
          done.checkout().totalCents() - cents(requireNonNull(done.exchanged()).view().amount()));
    }
  }

  /** A negative sum is one that staff chose to return. */
  private void collect(Buyer buyer, @Nullable String label, long cents) {
    if (!"free".equals(label)) {
      move(buyer, label == null ? SHOP : label, cents);
      buyer.atShop += label == null ? cents : 0;
      buyer.atCounter += label == null ? 0 : Math.max(0, cents);
    }
  }

  private void move(Buyer buyer, String drawer, long cents) {
    buyer.paid += cents;
    drawers.merge(drawer, cents, Long::sum);
    assertThat(buyer.paid).as("what a buyer has paid").isNotNegative();
  }

  private void payOut(int number) throws Exception {
    Order order = orders.get(number);
    var payouts = new Payouts(season.log.state(), season.log.proposer(), PlayedSeason.TIMEOUT);
    assertThat(cents(payouts.account(number).owed())).isEqualTo(order.owed);
    if (order.owed > 0) {
      Long wanted = byCard();
      Long byCard = wanted != null && wanted < order.owed ? wanted : null;
      var paid =
          payouts.pay(new PayoutMessage(Uuids.fresh(), number, "cash", null, byCard)).payout();
      move(order.buyer, "cash", -cents(paid.amount()));
      move(order.buyer, "card", byCard == null ? 0 : -byCard);
      order.owed = 0;
    }
  }

  /** Pays the new refunds as the feed shows them, and then compares the takings with the books. */
  private void follow() throws IOException {
    for (; followed < season.journal().count(); followed++) {
      var record = requireNonNull(season.journal().record(followed));
      if (record.entry() instanceof OrderCancelled) {
        assertThat(JournalRecord.fromJson(new String(record.toJson(), UTF_8)))
            .as("in a backup")
            .isEqualTo(record);
        pay(new FullOrders(season.journal()).refund(record, null));
      }
    }
    Map<String, Long> books = new TreeMap<>(drawers);
    books.put("owed", -orders.stream().mapToLong(order -> order.owed).sum());
    books.values().removeIf(cents -> cents == 0);
    Map<String, Long> takings = StoreTakings.net(season.log.state());
    takings.remove("free");
    assertThat(takings).as("the takings").isEqualTo(books);
  }

  private void pay(Refund made) {
    Order order = orders.get((int) made.orderNumber());
    long cents = cents(made.amount());
    assertThat(cents % unitCents).as("the fraction of a unit in %s", made).isZero();
    order.valid.removeAll(requireNonNull(made.units()));
    if (made.payBack()) {
      order.buyer.atShop -= cents;
      assertThat(order.buyer.atShop).as("what the shop still has").isNotNegative();
      move(order.buyer, SHOP, -cents);
    } else if ("owed".equals(made.paidBy())) {
      order.buyer.atCounter -= cents;
      assertThat(order.buyer.atCounter).as("what staff still have").isNotNegative();
      order.owed += cents;
    } else if (made.paidBy() != null && made.exchangedFor() == null) {
      collect(order.buyer, made.paidBy(), -cents);
    }
  }

  private static long cents(BigDecimal amount) {
    return amount.movePointRight(2).longValueExact();
  }
}
