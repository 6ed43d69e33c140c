package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import toystore.client.StoreException;
import toystore.client.ToyStore;

/**
 * Buys at the first two hosts during an upgrade. A front end up to release 1.2.0 answers with
 * status 500 if its stop interrupts a request. This shop repeats such a purchase with its key. From
 * a later release, it accepts no status 500.
 */
final class UpgradeShop implements Buyers.Shop, AutoCloseable {
  private static final Pattern INTERRUPTED =
      Pattern.compile("request .* failed\\R.*java\\.lang\\.InterruptedException");

  private final DeployedStore store;
  private final PreviousRelease release;
  private final ToyStore client;
  private final boolean checkouts;
  private final List<StoreException> internalErrors = new CopyOnWriteArrayList<>();

  UpgradeShop(DeployedStore store, PreviousRelease release, ToyStore client, boolean checkouts) {
    this.store = store;
    this.release = release;
    this.client = client;
    this.checkouts = checkouts;
  }

  @Override
  public long buy(String name, int quantity) throws InterruptedException {
    String key = UUID.randomUUID().toString();
    Buyers.Shop shop = DeployedStore.shop(client, checkouts, () -> key);
    try {
      return shop.buy(name, quantity);
    } catch (StoreException e) {
      if (e.status() != 500 || !release.failsInterruptedRequests()) {
        throw e;
      }
      internalErrors.add(e);
      return shop.buy(name, quantity);
    }
  }

  /** Fails unless the logs show an interrupt for each status 500. */
  @Override
  public void close() {
    String logs =
        store.on(1, "logs", "frontend").succeeded().out()
            + store.on(2, "logs", "frontend-2").succeeded().out();
    assertThat(internalErrors)
        .as("answers with status 500, beside these logs:%n%s", logs)
        .hasSizeLessThanOrEqualTo((int) INTERRUPTED.matcher(logs).results().count());
  }
}
