package toystore.sales.order.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.QueueEntry;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.tests.support.random.Seeds;

/** One queue against a plain list. */
class PoolQueueTest {

  private static CheckoutRow waiting(Random random, long number, boolean early) {
    UUID id = CheckoutIds.checkout(new UUID(random.nextLong(), random.nextLong()), number);
    var line = new CheckoutRow.Line("Adult", 1 + random.nextInt(3), 100, 0);
    return new CheckoutRow(
        id,
        CheckoutRow.NO_HOLD,
        Checkout.State.WAITING,
        false,
        "c",
        null,
        0,
        0,
        -1,
        List.of(line),
        null,
        new QueueEntry("Hall", 60, null, early),
        null,
        null,
        null);
  }

  @Test
  @DisplayName("Entries, draws and departures in any sequence give the positions of a plain list")
  void equalsAList() {
    long seed = Seeds.printed();
    Random random = new Random(seed);
    PoolQueue queue = new PoolQueue();
    List<CheckoutRow> placed = new ArrayList<>();
    List<CheckoutRow> early = new ArrayList<>();
    long number = 0;
    for (int phase = 0; phase < 60; phase++) {
      boolean upcoming = !early.isEmpty() || random.nextBoolean();
      for (int i = random.nextInt(random.nextBoolean() ? 10 : 1_500); i > 0; i--) {
        CheckoutRow checkout = waiting(random, ++number, upcoming);
        queue.add(checkout, upcoming);
        (upcoming ? early : placed).add(checkout);
      }
      if (random.nextBoolean()) {
        Draw draw = new Draw("Hall", Long.toHexString(random.nextLong()), early.size());
        queue.draw(draw);
        early.stream()
            .collect(
                Collectors.toMap(
                    each -> HexFormat.of().formatHex(draw.lot(each.id().toString())),
                    each -> each,
                    (a, _) -> a,
                    TreeMap::new))
            .values()
            .forEach(placed::add);
        early.clear();
      }
      for (List<CheckoutRow> part : List.of(placed, early)) {
        for (int i = random.nextInt(part.size() + 1); i > 0; i--) {
          queue.remove(part.remove(random.nextInt(part.size())).number());
        }
      }
      if (random.nextBoolean()) {
        assertThat(placed)
            .as("seed %d", seed)
            .map(each -> queue.ahead(each.number()))
            .isEqualTo(LongStream.range(0, placed.size()).boxed().toList());
        assertThat(early).allMatch(each -> queue.ahead(each.number()) == null);
        assertThat(queue.inOrder(_ -> true))
            .toIterable()
            .map(PoolQueue.Waiter::number)
            .isEqualTo(placed.stream().map(CheckoutRow::number).toList());
        assertThat(List.of(queue.length(), queue.early()))
            .containsExactly(placed.size() + early.size(), early.size());
      }
    }
  }

  @Test
  @DisplayName("Lots that begin with the same bytes are ordered by the rest, as unsigned bytes")
  void equalBeginnings() {
    List<String> lots =
        List.of(
            "ff00000000000000ff",
            "0100000000000000ff",
            "ff0000000000000001",
            "01000000000000007f",
            "ff0000000000000080");
    assertThat(DrawOrder.of(lots.size(), i -> HexFormat.of().parseHex(lots.get(i))))
        .containsExactly(3, 1, 2, 4, 0);
  }
}
