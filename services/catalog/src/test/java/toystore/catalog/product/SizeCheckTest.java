package toystore.catalog.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.stored.catalog.CatalogSize;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.ProductChanges.Action;
import toystore.internal.stored.catalog.ProductChanges.Change;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Stock;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.RestockPolicy;

class SizeCheckTest {
  private static final List<PoolUse> DAYS =
      IntStream.range(0, 8).mapToObj(day -> new PoolUse("日".repeat(60) + day, 1)).toList();

  /** A row with every field, and with the long versions that follow a restore. */
  private static final Stock WEEK =
      new Stock(
          "Week",
          99_900,
          50_000,
          20_000,
          100,
          20_000,
          1L << 50,
          false,
          9_900L,
          1L,
          RestockPolicy.NEVER,
          10L,
          new SaleSetup(
              false,
              DAYS,
              1L << 41,
              1L << 42,
              true,
              false,
              false,
              0,
              0,
              -(1L << 50),
              null,
              null,
              false));

  private long bytes;
  private final SizeCheck check = new SizeCheck(Map.of("Week", WEEK)::get, () -> bytes);

  private static List<Change> change(Action action, String name, @Nullable List<PoolUse> uses) {
    var setup = new SetupChange(uses, null, null, null, null);
    return List.of(new Change(action, name, 0, 0, null, null, null, null, setup));
  }

  private void assertRefused(List<Change> changes) {
    assertThatThrownBy(() -> check.check(changes))
        .hasMessageContaining("at most 50000000")
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(409));
  }

  @Test
  @DisplayName("A row is counted as at least the length that it has in an answer")
  void sizeCoversTheAnswer() {
    assertThat(CatalogSize.of(WEEK)).isGreaterThanOrEqualTo(Json.toJson(WEEK).length);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "\"", "日", "🎭"})
  @DisplayName("A description counts with at least its length in an answer, and must fit too")
  void descriptionCounts(String sign) {
    var longest =
        new Description(
            sign.repeat(200), sign.repeat(100), false, 1L << 47, sign.repeat(64), false);
    assertThat(longest.bytes())
        .isGreaterThanOrEqualTo(Json.toJson(Map.of("description", longest)).length);
    var changes =
        List.of(
            new Change(
                Action.SET, "Week", 0, 0, null, null, null, null, SetupChange.NONE.with(longest)));
    bytes = CatalogSize.MAX_BYTES - longest.bytes();
    check.check(changes);
    bytes++;
    assertRefused(changes);
  }

  @Test
  @DisplayName("The last product that fits is added, and none beyond the limit")
  void refusesBeyondTheLimit() {
    bytes = CatalogSize.MAX_BYTES - CatalogSize.of("Stay", DAYS);

    check.check(change(Action.ADD, "Stay", DAYS));

    bytes++;
    assertRefused(change(Action.ADD, "Stay", DAYS));
  }

  @Test
  @DisplayName("A catalog beyond the limit accepts the changes that do not grow it")
  void largeCatalogCanShrink() {
    bytes = 2 * CatalogSize.MAX_BYTES;

    check.check(change(Action.SET, "Week", null));
    check.check(change(Action.SET, "Week", DAYS.subList(0, 1)));
    assertRefused(change(Action.ADD, "Day", null));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "\"", "é", "日", "🎭"})
  @DisplayName("The names of 32 pools count with at least their length in an answer")
  void escapedNamesCount(String sign) {
    var uses = Collections.nCopies(PoolUse.MAX_POOLS, new PoolUse(sign.repeat(64), 1));
    assertThat(CatalogSize.of("Pass", uses)).isGreaterThanOrEqualTo(Json.toJson(uses).length);
  }
}
