package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

/** Upgrades on one host of stores from before the last release. */
@LongSuite.Upgrades
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SkippedReleaseTest {
  private static final String BASKET = "{'lines':[{'name':'Tux','quantity':2}],'confirm':true%s}";
  private static final String WITH_LABEL = BASKET.formatted(",'paid_by':'cash'");
  private static final String BY_DEFAULT = "{'quantity':1,'restock':true}";
  private static final String WAIT = "--wait-timeout=300";

  private static ToyctlProcess toyctl(TestStore store, PreviousRelease release) throws Exception {
    release.build();
    return new ToyctlProcess(store.toyctl().globalOptions().toArray(String[]::new))
        .ofCheckout(release.home());
  }

  /** Repeats the request while its outcome is unknown. In the body, ' stands for a double quote. */
  private static TestStore.Answer post(TestStore store, String path, String body) {
    String key = UUID.randomUUID().toString();
    return await()
        .until(
            () -> store.post(path, body.replace('\'', '"'), "Idempotency-Key", key),
            answer -> answer.status() != 503);
  }

  private static Map<Path, String> sizesAndTimes(Path directory) throws IOException {
    Map<Path, String> found = new TreeMap<>();
    for (Path file : FileTrees.paths(directory)) {
      found.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
    }
    return found;
  }

  @Test
  @DisplayName(
      "A rolling upgrade and a new node refuse the running store, but it opens after a stop")
  void refusesUntilTheStoreStops() throws Exception {
    try (TestStore store = TestStore.prepare()) {
      ToyctlProcess old = toyctl(store, PreviousRelease.BEFORE_LAST);
      old.run("up", "--skip-cache", WAIT).succeeded();
      long first = store.buy("Tux", 1);
      List<String> pids = old.run("status", "-o", "json").json().findValuesAsString("pid");

      assertThat(store.toyctl().run("restart", "--rolling").exitedWith(1).err())
          .contains("catalog", "order-1", "frontend", "a release before 2.0.0", "toyctl down");
      assertThat(old.run("status", "-o", "json").json().findValuesAsString("pid"))
          .isNotEmpty()
          .isEqualTo(pids);

      old.run("stop", "order-1").succeeded();
      Map<Path, String> files = sizesAndTimes(store.data().resolve("order-1"));

      assertThat(store.toyctl().run("start", "order-1").exitedWith(2).err())
          .contains("order-1 cannot join", "before 2.0.0", "toyctl down");
      assertThat(sizesAndTimes(store.data().resolve("order-1"))).isEqualTo(files);
      old.run("start", "order-1", WAIT).succeeded();

      old.run("down").succeeded();
      store.toyctl().succeeds("up", "--skip-cache");
      assertThat(store.buy("Tux", 1)).isEqualTo(first + 1);
      store.assertExact();
    }
  }

  @Test
  @DisplayName("A store at level 4 sells with nodes of both releases while one replica is down")
  void sellsBelowTheNewestLevel() throws Exception {
    try (TestStore store = TestStore.prepare()) {
      ToyctlProcess old = toyctl(store, PreviousRelease.WITHOUT_SEASONS);
      ToyctlProcess last = toyctl(store, PreviousRelease.LAST);
      old.run("up", "--skip-cache", WAIT).succeeded();
      assertThat(post(store, "/checkouts", BASKET.formatted("")).status()).isEqualTo(200);
      old.run("down").succeeded();
      // While order-1 is down, the last release raises the level only to 6.
      last.run("start", "catalog", "order-2", "order-3", WAIT).succeeded();
      store.startNode("frontend").succeeded();
      assertSellsWithoutDefaults(store);
      store.toyctl().succeeds("stop", "catalog");
      store.startNode("catalog").succeeded();
      assertSellsWithoutDefaults(store);
      assertThat(post(store, "/checkouts", WITH_LABEL).status()).isEqualTo(200);

      store.toyctl().succeeds("stop", "frontend", "order-2", "order-3");
      store.toyctl().succeeds("start", "order-2", "order-3");
      last.run("start", "frontend", WAIT).succeeded();
      assertThat(post(store, "/checkouts", WITH_LABEL).status()).isEqualTo(200);
      // A leader of this release raises the level to 7, although order-1 is still down.
      assertThat(post(store, assertSellsWithoutDefaults(store), BY_DEFAULT).status())
          .isEqualTo(200);

      store.startNode("order-1").succeeded();
      store.assertExact();
    }
  }

  /** Returns the path that cancels the last unit of a new order. */
  private static String assertSellsWithoutDefaults(TestStore store) {
    TestStore.Answer sale = post(store, "/checkouts", BASKET.formatted(""));
    assertThat(sale.status()).as(sale.body()).isEqualTo(200);
    String path = "/orders/" + sale.json().at("/data/lines/0/order_number") + "/cancellations";
    String withoutDefaults = "{'quantity':1,'restock':true,'if_unused':true,'amount':1}";
    assertThat(post(store, path, withoutDefaults).status()).isEqualTo(200);
    assertThat(post(store, path, "{'quantity':0,'amount':1}").status()).isEqualTo(200);
    return path;
  }
}
