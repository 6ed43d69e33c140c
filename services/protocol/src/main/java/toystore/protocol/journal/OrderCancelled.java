package toystore.protocol.journal;

import java.util.List;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.sale.BoughtOrder;
import toystore.protocol.sale.ByteBudget;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.RequestKey;
import toystore.protocol.sale.StockMove;

/** A cancellation with its order, which may be archived later. */
public record OrderCancelled(RequestKey key, BoughtOrder from, Cancellation cancellation)
    implements JournalEntry {
  @Override
  public StockMove move(long orders) {
    if (!cancellation.restock()) {
      return JournalEntry.super.move(orders);
    }

    OrdersSince.Sale order = from.order();
    var line =
        new CheckoutRow.Line(
            order.name(), cancellation.quantity(), order.unitPriceCents(), order.productVersion());
    return new StockMove(StockMove.Way.SOLD_TO_ON_HAND, null, orders, List.of(line), order);
  }

  @Override
  public FeedEvent event(String id, JournalRecord.Stamp stamp) {
    return new FeedEvent(id, FeedEvent.ORDER_CANCELLED, cancellation);
  }

  @Override
  public int bytes() {
    return ByteBudget.FIXED
        + 2 * ByteBudget.of(from.order().name())
        + ByteBudget.of(from.customer())
        + ByteBudget.of(cancellation.reason());
  }
}
