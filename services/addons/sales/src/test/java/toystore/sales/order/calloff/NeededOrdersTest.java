package toystore.sales.order.calloff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.time.Deadline;
import toystore.sales.order.checkout.CheckoutFeature;

/** All evenings begin at the time 1. Order 0 is a poster, which has no pool. */
class NeededOrdersTest {
  private static final long OVER_MS = 1 + NeededOrders.OVER_AFTER.toMillis();

  @AutoClose private final PlayedSeason season;

  NeededOrdersTest(@TempDir Path directory) throws Exception {
    season = new PlayedSeason(directory);
    season.uses.put("Poster", List.of());
    season.sell("Poster", 1, 500);
  }

  private String needed(long end, long wallMs) throws IOException {
    ArchivedOrders.Needed found =
        new NeededOrders(
                season.log.state(),
                season.log.state().feature(CheckoutFeature.class).book()::checkout,
                (_, _) -> season.rows(),
                wallMs,
                Deadline.in(PlayedSeason.TIMEOUT))
            .first(0, end);
    return found == null ? "none" : found.order() + ": " + found.reason();
  }

  private static CheckoutRow.Line one(String product) {
    return new CheckoutRow.Line(product, 1, 500, 1);
  }

  @Test
  @DisplayName("A valid ticket stays before its evening and for a week after its beginning")
  void evening() throws Exception {
    season.sell("Adult", 2, 3_000);
    season.refund(1, 1, 3_000, null);

    assertThat(needed(1, 0)).isEqualTo("none");
    assertThat(needed(2, 0)).startsWith("1: order 1 has a valid ticket for 'Fri'");
    assertThat(needed(2, OVER_MS - 1)).startsWith("1: ");
    assertThat(needed(2, OVER_MS)).isEqualTo("none");

    season.refund(1, 1, 3_000, null);
    assertThat(needed(2, 0)).isEqualTo("none");
  }

  @Test
  @DisplayName("A ticket without a pool stays until a week after the close of its product")
  void productWithClose() throws Exception {
    assertThat(needed(1, 0)).isEqualTo("none");

    season.closes.put("Poster", 1L);

    assertThat(needed(1, 0)).startsWith("0: order 0 has a valid ticket for 'Poster'");
    assertThat(needed(1, OVER_MS - 1)).startsWith("0: ");
    assertThat(needed(1, OVER_MS)).isEqualTo("none");
  }

  @Test
  @DisplayName("A pass stays while one of its doors has no date")
  void undatedPool() throws Exception {
    season.sell("Pass", 1, 10_000);
    assertThat(needed(2, OVER_MS)).isEqualTo("none");

    season.evenings.remove("Sun");
    assertThat(needed(2, OVER_MS)).startsWith("1: ").contains("'Sun', which has no date");
  }

  @Test
  @DisplayName("A ticket of a share stays for the evening of that share")
  void share() throws Exception {
    season.uses.put("Guest", List.of("Public"));
    season.sell("Guest", 1, 500);

    assertThat(needed(2, 0)).startsWith("1: ");
    assertThat(needed(2, OVER_MS)).isEqualTo("none");
  }

  @Test
  @DisplayName("An order stays for a later ticket of its checkout")
  void checkout() throws Exception {
    var _ = season.sell(List.of(one("Poster"), one("Adult")), null);

    assertThat(needed(2, 0)).startsWith("1: order 2 has a valid ticket");
  }

  @Test
  @DisplayName("An order stays for the ticket that two exchanges have made of it")
  void exchange() throws Exception {
    var _ = season.exchange(0, List.of(1), List.of(one("Poster")), null);
    var _ = season.exchange(1, List.of(1), List.of(one("Adult")), null);

    assertThat(needed(1, 0)).startsWith("0: order 2 has a valid ticket");
    assertThat(needed(1, OVER_MS)).isEqualTo("none");
  }

  @Test
  @DisplayName("An order stays while it is owed money")
  void owed() throws Exception {
    var _ = season.sell(List.of(one("Adult")), "cash");
    var _ = season.callOff("Fri cancel");

    assertThat(needed(2, OVER_MS)).startsWith("1: order 1 is still owed money");
  }
}
