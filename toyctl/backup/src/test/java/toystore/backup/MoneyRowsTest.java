package toystore.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.Cancellation;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.ExchangeLink;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.OrdersSince;
import toystore.protocol.api.Checkout;

class MoneyRowsTest {
  private static final UUID ID = new UUID(1, 1);
  private static final RequestKey KEY = new RequestKey(ID, ID);

  private final MoneyRows list = new MoneyRows();

  private void lose(long orders, JournalEntry entry) {
    var record = new JournalRecord(0, new JournalRecord.Stamp(1, 1, 1), orders, entry, "");
    list.notePaymentLabel(record);
    list.add(record);
  }

  private static JournalEntry checkout(
      @Nullable String label, @Nullable ExchangeLink link, long... cents) {
    List<CheckoutRow.Line> lines =
        LongStream.of(cents)
            .mapToObj(price -> new CheckoutRow.Line("Ticket", 1, price, 1))
            .toList();
    return new CheckoutEntry.Confirmed(
        new CheckoutRow(
            ID,
            ID,
            Checkout.State.CONFIRMED,
            false,
            "ada",
            null,
            0,
            0,
            0,
            lines,
            null,
            null,
            null,
            label,
            link));
  }

  private void sell(
      long first, @Nullable String label, @Nullable ExchangeLink link, long... cents) {
    lose(first, checkout(label, link, cents));
    for (int i = 0; i < cents.length; i++) {
      list.add(new LoggedOrder(first + i, ID, ID, "Ticket", 1, cents[i], 1, 1, 1, ""));
    }
  }

  private void cancel(
      long order, boolean payBack, @Nullable String label, @Nullable ExchangeLink link) {
    lose(
        9,
        new OrderCancelled(
            KEY,
            new BoughtOrder(new OrdersSince.Sale(order, ID, "Ticket", 1, 3000, 1), "ada"),
            new Cancellation(order, 1, false, null, 0),
            new RefundRow(
                1,
                List.of(1),
                false,
                false,
                3000,
                0,
                payBack,
                null,
                null,
                1,
                1,
                label,
                link,
                null,
                null)));
  }

  private List<String> lines() {
    return list.rows().stream()
        .map(row ->
            String.join(" ", row.kind(), "" + row.amount(), "" + row.buyerPaid(), row.paidBy()))
        .toList();
  }

  @Test
  @DisplayName("Sales, refunds and payouts say which way the money went, and who handled it")
  void money() {
    sell(0, null, null, 3000);
    cancel(0, true, null, null);
    sell(1, "cash", null, 3000);
    cancel(1, false, PaidBy.OWED, null);
    lose(2, new PaidOut(KEY, 1, 3000, "card", null));

    assertThat(lines())
        .containsExactly(
            "sale 30.00 30.00 shop",
            "refund 30.00 -30.00 shop",
            "sale 30.00 30.00 cash",
            "owed 30.00 0.00 owed",
            "payout 30.00 -30.00 card");
  }

  @Test
  @DisplayName("An exchange has moved only its difference")
  void exchange() {
    var link = new ExchangeLink(0, ID, List.of());
    cancel(0, false, "cash", link);
    sell(1, "cash", link, 1000, 1500);

    assertThat(lines())
        .containsExactly(
            "handed-in 30.00 0.00 cash", "exchange 10.00 -5.00 cash", "exchange 15.00 0.00 cash");
  }

  @Test
  @DisplayName("A free ticket moves no money, also if only its cancellation is lost")
  void free() {
    list.notePaymentLabel(
        new JournalRecord(
            0, new JournalRecord.Stamp(1, 1, 1), 0, checkout(PaidBy.FREE, null, 3000), ""));
    cancel(0, false, null, null);
    sell(1, PaidBy.FREE, null, 3000);

    assertThat(lines()).containsExactly("refund 30.00 0.00 free", "sale 30.00 0.00 free");
  }
}
