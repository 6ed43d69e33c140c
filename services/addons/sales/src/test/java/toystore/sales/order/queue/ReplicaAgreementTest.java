package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.storage.RowChecksums;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLog;
import toystore.order.token.TokenFeature;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutFeature;
import toystore.sales.order.checkout.CustomerUnits;
import toystore.sales.order.feed.FeedGaps;
import toystore.sales.order.feed.FeedReader;
import toystore.sales.order.ticket.OrderTickets;
import toystore.sales.order.ticket.TicketFeature;
import toystore.sales.order.ticket.TicketIndex;
import toystore.sales.order.ticket.TicketState;

/**
 * Compares a follower that restarts, crashes and catches up with a leader that does not.
 *
 * <p>{@code -Dhistories=10000} lengthens the run.
 */
@Tag("slow")
class ReplicaAgreementTest {
  private static final int STEPS = 50;

  @Test
  @DisplayName("A replica that restarts or catches up anywhere in a history equals the leader")
  void followerEqualsTheLeader(@TempDir Path directory) throws IOException {
    RandomHistory.check(
        30, directory, List.of(RandomHistory.Step.values()), ReplicaAgreementTest::follow);
  }

  private static void follow(RandomHistory history) throws Exception {
    Random random = history.random;
    InstantLog follower = new InstantLog(history.newDirectory());
    RowChecksums checksums = RowChecksums.open(follower.database());
    try {
      for (int i = 1; i <= STEPS; i++) {
        if (history.next() == RandomHistory.Step.RESTORE) {
          follower.close();
          follower = new InstantLog(history.newDirectory());
          checksums = RowChecksums.open(follower.database());
          follower.restore(requireNonNull(history.backup));
        }
        switch (i == STEPS ? 0 : random.nextInt(30)) {
          case 0, 1, 2 -> {
            follower.follow(history.log);
            follower.restart();
          }
          case 3 -> follower.restart();
          case 4 -> follower.crash();
          case 5 -> follower.catchUp(history.log, 1 + random.nextInt(3), 1 + random.nextInt(3));
          default -> {
            continue;
          }
        }
        if (i == STEPS || random.nextInt(3) > 0) {
          follower.follow(history.log);
          // The tables are so small that this checks all their rows.
          checksums.checkAtStart();
          Map<String, @Nullable Object> expected = facts(history.log);
          facts(follower)
              .forEach((name, fact) -> assertThat(fact).as(name).isEqualTo(expected.get(name)));
        }
      }
    } finally {
      follower.close();
    }
  }

  /** What each feature keeps in memory or derives, and the hashes of what it has decided. */
  private static Map<String, @Nullable Object> facts(InstantLog replica) {
    OrderLog log = replica.state();
    Map<String, @Nullable Object> facts = new LinkedHashMap<>();
    WaitingRoom room = log.feature(QueueFeature.class).room();
    PoolQueue queue = room.queue("Hall");
    List<Long> places = new ArrayList<>();
    queue.inOrder(_ -> true).forEachRemaining(waiter -> places.add(waiter.number()));
    facts.put("places", places);
    facts.put("waiting", room.after(-1, 1_000));
    facts.put("awaiting a draw", queue.early());
    facts.put("weight", queue.weight());
    facts.put("revision", log.journal().value(WaitingRoom.REVISION));
    facts.put("last turn", log.journal().value(WaitingRoom.lastTurnIn("Hall")));
    facts.put("drawn openings", log.journal().value(WaitingRoom.drawnOpeningsOf("Hall")));
    facts.put("orders", log.head());
    facts.put("archived", log.archivedPrefix());
    facts.put("journal", log.journal().last());
    facts.put("level", log.journal().level());
    facts.put("restores", log.journal().restores());
    facts.put("time and tombstones", replica.unhashed());
    facts.put("tokens", log.feature(TokenFeature.class).table());
    facts.put("reserved", log.feature(CheckoutFeature.class).openCount());
    CheckoutBook book = log.feature(CheckoutFeature.class).book();
    for (int i = 0; i < RandomHistory.CUSTOMERS; i++) {
      ToLongFunction<String> units = new CustomerUnits(book, "c" + i).read();
      facts.put(
          "units of c" + i,
          List.of(units.applyAsLong("Hall"), units.applyAsLong(CustomerUnits.waitingName("Hall"))));
    }
    facts.put("feed", new FeedReader(log, new FeedGaps(log.journal()), null).next(1_000));
    TicketFeature tickets = log.feature(TicketFeature.class);
    facts.put("call-off", log.journal().callOffOf("Hall"));
    facts.put("has a secret", tickets.hasSecret());
    for (LoggedOrder order : log.lookup().after(log.archived() - 1, 1_000)) {
      TicketState first =
          new OrderTickets(log.journal(), order.number(), order.quantity()).ticket(1);
      facts.put("ticket of " + order.number(), first);
      facts.put("owed for " + order.number(), log.journal().value(PaidOut.indexId(order.number())));
      if (tickets.hasSecret()) {
        facts.put("code of " + order.number(), tickets.codes().current(order, 1, first).text());
      }
    }
    for (String at : List.of("Tux", "Hall")) {
      facts.put("admitted at " + at, new TicketIndex(log.journal()).admitted(at));
    }
    return facts;
  }
}
