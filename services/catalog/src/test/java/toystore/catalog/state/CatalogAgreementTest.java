package toystore.catalog.state;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.LogPosition;
import toystore.internal.id.Uuids;
import toystore.internal.message.PoolChanges;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.step.BasketHold;

/**
 * Compares a catalog that restarts and catches up with a leader that does not.
 *
 * <p>{@code -Dhistories=10000} lengthens the run.
 */
@Tag("slow")
class CatalogAgreementTest {
  private static final int STEPS = 120;

  /** A restored catalog can learn of a name that differs from one of its own only in case. */
  private static final List<String> PRODUCTS = List.of("Adult", "Family", "Tux", "TUX");

  private static final List<String> POOLS = List.of("Hall", "Tent");

  @Test
  @DisplayName("A catalog that restarts or catches up anywhere in a history equals the leader")
  void followerEqualsTheLeader(@TempDir Path directory) throws IOException {
    long first = Long.getLong("seed", new Random().nextLong());
    System.out.println("seed " + first);
    for (int i = 0; i < Integer.getInteger("histories", 8); i++) {
      try (History history = new History(first + i, directory)) {
        history.run();
      }
    }
  }

  private static final class History implements AutoCloseable {
    private final long seed;
    private final Random random;
    private final Path directory;
    private final List<CatalogFixture.Asked> held = new ArrayList<>();
    private final List<CatalogFixture.Asked> reserved = new ArrayList<>();
    private final List<StockMove> journal = new ArrayList<>();
    private final List<CatalogCommand> edits = new ArrayList<>();
    private CatalogFixture leader;
    private CatalogFixture follower;
    private Path file;
    private CatalogPage backup;

    History(long seed, Path directory) throws IOException {
      this.seed = seed;
      this.random = new Random(seed);
      this.directory = directory;
      leader = new CatalogFixture(newFile());
      file = newFile();
      follower = new CatalogFixture(file, CatalogStateTest.from(leader.state, 3));
      leader.edit("add Whale 3");
      backup = backUp();
    }

    private Path newFile() throws IOException {
      return Files.createTempDirectory(directory, "catalog").resolve("catalog");
    }

    void run() throws IOException {
      for (int i = 1; i <= STEPS; i++) {
        step();
        int fault = i == STEPS ? 0 : random.nextInt(30);
        if (fault < 2) {
          follow();
          restartFollower();
        } else if (fault == 2) {
          // A catalog sends what it has written.
          leader.state.persist().join();
          var _ = follower.state.install("leader");
        }
        if (fault <= 2) {
          Map<String, Object> expected = facts(leader.state);
          facts(follower.state)
              .forEach((name, fact) ->
                  assertThat(fact).as("seed %d: %s", seed, name).isEqualTo(expected.get(name)));
        }
      }
    }

    private void restartFollower() {
      follower.close();
      follower = new CatalogFixture(file, CatalogStateTest.from(leader.state, 3));
    }

    private void follow() {
      for (long index = follower.state.recoveredPosition().index() + 1;
          index <= leader.state.recoveredPosition().index();
          index++) {
        CatalogFixture.Applied entry = requireNonNull(leader.entries.get(index));
        assertThat(follower.apply(entry.command()))
            .as("seed %d: %s", seed, entry.command())
            .isEqualTo(entry.result());
      }
    }

    private <T> T any(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }

    private void step() throws IOException {
      String product = any(PRODUCTS);
      String pool = any(POOLS);
      String name = any(List.of(product, pool));
      String time = any(List.of("none", "" + (leader.wallMs + random.nextInt(-5, 30))));
      String uses = any(List.of("", "Hall:1", "Tent:3", "Hall:2+Tent:1"));
      switch (random.nextInt(20)) {
        case 0, 1 -> edit("add " + product + " 9" + any(List.of("", " limit=3", " uses=" + uses)));
        case 2 -> edit("add-pool " + pool + " 20" + any(List.of("", " queue=true opens=" + time)));
        case 3 -> edit("set " + product + " uses=" + uses);
        case 4 -> edit("set " + name + any(List.of(" opens=", " closes=")) + time);
        case 5 -> edit("set " + pool + " queue=" + random.nextBoolean() + " pace=7");
        case 6 -> edit(any(List.of("retire " + name, "count " + name + " 0 version=2")));
        case 7 -> edit("restock " + name + " 5, adjust " + product + " -1");
        case 8 -> leader.apply(edits.isEmpty() ? new CatalogCommand.Fence(1) : any(edits));
        case 9 -> leader.passTo(leader.wallMs + random.nextInt(20));
        case 10 ->
            leader.apply(new CatalogCommand.Restock(CatalogFixture.LOG_MS, 4, 9, true, true));
        case 11, 12 -> move(held, StockMove.Way.HELD_TO_RESERVED);
        case 13 -> move(reserved, StockMove.Way.RESERVED_TO_SOLD);
        case 14 -> move(reserved, StockMove.Way.RESERVED_TO_ON_HAND);
        case 15 -> {
          switch (random.nextInt(4)) {
            case 0 -> backup = backUp();
            case 1 -> restore();
            default -> leader.apply(new CatalogCommand.Prune(CatalogFixture.LOG_MS, 2));
          }
        }
        default -> {
          var asked = leader.hold(CatalogFixture.basket(product + ":2").withTurn());
          if (asked.answer() instanceof BasketHold.Granted) {
            held.add(asked);
          }
        }
      }
    }

    private void edit(String changes) {
      var _ = leader.tryEdit(changes);
      edits.add(
          requireNonNull(leader.entries.get(leader.state.recoveredPosition().index())).command());
    }

    private void move(List<CatalogFixture.Asked> from, StockMove.Way way) {
      if (!from.isEmpty()) {
        CatalogFixture.Asked basket = from.remove(random.nextInt(from.size()));
        if (way == StockMove.Way.HELD_TO_RESERVED) {
          reserved.add(basket);
        }
        // A restored catalog gets the moves that its backup lacks with the next one.
        journal.add(basket.move(way));
        List<StockMove> lacking = journal.subList((int) leader.state.followed(), journal.size());
        leader.baskets(List.copyOf(lacking), List.of(), List.of());
      }
    }

    private CatalogPage backUp() {
      held.forEach(basket -> leader.baskets(List.of(), basket.holds(), List.of()));
      held.clear();
      return CatalogPage.at(
          new LogPosition(1, 1),
          new CatalogRowChange.Time(
              0, CatalogStateMachine.RESTORED_HORIZON_MS, 0, leader.state.followed(), null),
          new CatalogRowChange.Replaced(leader.state.products().all(), List.of()),
          List.of());
    }

    private void restore() throws IOException {
      close();
      held.clear();
      file = newFile();
      leader = new CatalogFixture(newFile(), backup);
      follower = new CatalogFixture(file, backup);
      var _ = leader.state.install("the backup");
      var _ = follower.state.install("the backup");
      restartFollower();
    }

    @Override
    public void close() {
      leader.close();
      follower.close();
    }
  }

  /** The rows, and the answers of each index that a catalog keeps in memory. */
  private static Map<String, Object> facts(CatalogState state) {
    Map<String, Object> facts = new LinkedHashMap<>();
    facts.put("rows", state.products().all());
    facts.put("bytes", state.products().bytes());
    facts.put("pools", state.products().poolsAfter(-1, 100));
    facts.put("sold out", state.products().outOfStock(row -> row.held() == 0, 100));
    facts.put("holds", Set.copyOf(state.holds().doubtful(Long.MAX_VALUE, 1_000)));
    facts.put("cursors", List.of(state.followed(), state.ordersBelow(), state.logTimeMs()));
    facts.put("stage", List.of(state.isEmpty(), state.isJustRestored()));
    facts.put(
        "times",
        List.of(state.products().isDue(1_050), state.products().nextOpening(Long.MAX_VALUE)));
    var all = new PoolChanges.Since(null, 0, false, List.of(), false, null);
    facts.put("shared", Set.copyOf(state.products().poolChanges(all, Uuids::fresh).rows()));
    for (String name : Stream.concat(PRODUCTS.stream(), POOLS.stream()).toList()) {
      facts.put(
          name,
          state.products().effective(name)
              + ", which looks like "
              + state.products().lookalike(name));
    }
    return facts;
  }
}
