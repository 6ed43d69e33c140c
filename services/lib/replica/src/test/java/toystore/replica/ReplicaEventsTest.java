package toystore.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReplicaEventsTest {
  private final ReplicaEvents events =
      new ReplicaEvents(
          "catalog",
          (what, cause) -> {
            throw new AssertionError(what, cause);
          },
          nanos -> {},
          () -> true);
  private final List<String> notified = new ArrayList<>();

  private LeadershipListener listener(String name) {
    return new LeadershipListener() {
      @Override
      public void leadershipStarted(long term) {
        notified.add(name + " leads in term " + term);
      }

      @Override
      public void leadershipEnded() {
        notified.add(name + " deposed");
      }

      @Override
      public void leaderChanged(String leader, long term) {
        notified.add(name + " learns " + leader + " of term " + term);
      }
    };
  }

  @Test
  @DisplayName("A listener that is added during a leadership is notified of it once")
  void lateListenerIsNotifiedOnce() {
    events.add(listener("early"));
    events.leadershipStarted(7);
    events.add(listener("late"));
    assertThat(notified).containsExactly("early leads in term 7", "late leads in term 7");
  }

  @Test
  @DisplayName("A listener that is added after a leadership has ended is not notified of it")
  void endedLeadershipIsNotReported() {
    events.leadershipStarted(7);
    events.leadershipEnded();
    events.add(listener("late"));
    events.leadershipStarted(9);
    assertThat(notified).containsExactly("late leads in term 9");
  }

  @Test
  @DisplayName("A listener that is added late learns the latest leader")
  void lateListenerLearnsTheLeader() {
    events.leaderChanged("order-2", 3);
    events.leaderChanged("order-3", 4);
    events.add(listener("late"));
    events.leaderChanged("order-2", 5);
    assertThat(notified)
        .containsExactly("late learns order-3 of term 4", "late learns order-2 of term 5");
  }

  @Test
  @DisplayName("Listeners are notified in the order in which they were added")
  void listenersAreNotifiedInOrder() {
    events.add(listener("first"));
    events.add(listener("second"));
    events.leadershipStarted(1);
    events.leadershipEnded();
    assertThat(notified)
        .containsExactly(
            "first leads in term 1", "second leads in term 1", "first deposed", "second deposed");
  }

  @Test
  @DisplayName("A new leader logs that it leads, and not also that it has learned this")
  void leaderLogsItsElectionOnce() {
    List<String> logged = new CopyOnWriteArrayList<>();
    Logger logger = Logger.getLogger(ReplicaEvents.class.getName());
    Level level = logger.getLevel();
    logger.setLevel(Level.INFO);
    logger.setFilter(entry -> !logged.add(new SimpleFormatter().formatMessage(entry)));
    try {
      events.leaderChanged("catalog-2", 1);
      events.leaderChanged("catalog", 2);
      events.leadershipStarted(2);
    } finally {
      logger.setFilter(null);
      logger.setLevel(level);
    }
    assertThat(logged)
        .containsSubsequence("catalog has learned that catalog-2 leads", "catalog leads")
        .doesNotContain("catalog has learned that catalog leads");
  }
}
