package toystore.db.raft.simulation;

import java.util.List;
import java.util.Random;
import toystore.tests.support.simulation.Simulation;

/** The disks of both followers hang. The followers halt, and the leader must not. */
public final class HungFollowersWorld extends World {
  private static final long MAX_SYNC_NANOS = 1_000_000_000_000L;

  @Override
  int drawSize(Random random) {
    return 3;
  }

  @Override
  void causeFaults(Faults faults) throws InterruptedException {
    List<SimulatedNode> followers = List.of();
    while (followers.size() != 2) {
      Thread.sleep(100);
      followers = members().stream().filter(m -> m.log() != null && !m.log().leads()).toList();
    }
    for (SimulatedNode follower : followers) {
      follower.diskFails();
      Simulation.current().disks().setMaxSyncNanos(follower.machine(), MAX_SYNC_NANOS);
    }
    while (followers.stream().anyMatch(SimulatedNode::isRunning)) {
      Thread.sleep(100);
    }
  }
}
