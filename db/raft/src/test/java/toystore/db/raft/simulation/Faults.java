package toystore.db.raft.simulation;

import java.util.List;
import java.util.Random;
import toystore.tests.support.simulation.SimulatedProcess;
import toystore.tests.support.simulation.Simulation;

/**
 * Causes faults at random times. Each world draws which kinds of faults occur and how often, so
 * that rare combinations occur in some worlds.
 */
final class Faults {
  private enum Kind {
    CRASH,
    POWER_LOSS,
    POWER_LOSS_OF_ALL,
    FAILED_SYNC,
    FAILED_WRITE,
    SLOW_DISK,
    HUNG_DISK,
    PARTITION,
    ONE_WAY_PARTITION,
    SUSPENDED_PROCESS,
    CLOCK_STEP,
    WRITE_BACK,
    LOST_DISK
  }

  private static final long MS = 1_000_000;

  private final Simulation simulation = Simulation.current();
  private final Random random = simulation.random();
  private final List<SimulatedNode> members;
  private final int[] weights = new int[Kind.values().length];
  private final int maxPauseMs = 1 << (6 + random.nextInt(8));
  private final long maxFaultNanos = (1L << random.nextInt(5)) * 1_000 * MS;
  private int totalWeight;
  private long networkFaultsEnd;

  Faults(List<SimulatedNode> members) {
    this.members = members;
    for (int kind = 0; kind < weights.length; kind++) {
      weights[kind] = random.nextBoolean() ? 0 : 1 + random.nextInt(10);
      totalWeight += weights[kind];
    }
    simulation.network().setLatency((1L << random.nextInt(12)) * 10_000, random.nextInt(10));
    simulation.preempt(random.nextBoolean() ? 0 : random.nextInt(200));
  }

  /** Causes faults for this time. */
  void run(long nanos) throws InterruptedException {
    long end = simulation.now() + nanos;
    while (simulation.now() < end) {
      Thread.sleep(1 + random.nextInt(maxPauseMs));
      if (totalWeight > 0) {
        cause(draw(), members.get(random.nextInt(members.size())));
      }
      if (simulation.now() > networkFaultsEnd) {
        simulation.network().heal();
        networkFaultsEnd = Long.MAX_VALUE;
      }
      for (SimulatedNode member : members) {
        if (!member.isRunning() && random.nextInt(4) == 0) {
          restart(member);
        }
      }
    }
  }

  private Kind draw() {
    int left = random.nextInt(totalWeight);
    int kind = 0;
    while (left >= weights[kind]) {
      left -= weights[kind++];
    }
    return Kind.values()[kind];
  }

  private void cause(Kind kind, SimulatedNode member) {
    simulation.trace(kind.name(), member.machine());
    SimulatedProcess process = member.process();
    switch (kind) {
      case CRASH -> member.crash();
      case POWER_LOSS -> member.losePower();
      case POWER_LOSS_OF_ALL -> members.forEach(SimulatedNode::losePower);
      case FAILED_SYNC -> {
        member.diskFails();
        member.disk().failSyncsAfter(random.nextInt(5));
      }
      case FAILED_WRITE -> {
        member.diskFails();
        member.disk().failWrites();
      }
      case SLOW_DISK ->
          simulation.disks().setMaxSyncNanos(member.machine(), random.nextInt(500) * MS + 1);
      case HUNG_DISK -> {
        member.diskFails();
        simulation.disks().setMaxSyncNanos(member.machine(), 100_000 * MS);
      }
      case PARTITION -> {
        for (SimulatedNode other : members) {
          cut(member, other);
          cut(other, member);
        }
      }
      case ONE_WAY_PARTITION -> cut(member, members.get(random.nextInt(members.size())));
      case SUSPENDED_PROCESS -> {
        if (process != null && process.isAlive()) {
          simulation.suspend(process, random.nextInt(3_000) * MS);
        }
      }
      case CLOCK_STEP -> {
        if (process != null) {
          simulation.advanceClock(process, random.nextInt(3_000) * MS);
        }
      }
      case WRITE_BACK -> member.disk().writeBackSome(random);
      case LOST_DISK -> {
        if (members.size() > 2 && members.stream().noneMatch(SimulatedNode::isDiskLost)) {
          member.loseDisk();
        }
      }
    }
  }

  private void cut(SimulatedNode from, SimulatedNode to) {
    simulation.network().cut(from.machine(), to.machine());
    networkFaultsEnd = simulation.now() + (long) (random.nextDouble() * maxFaultNanos);
  }

  /** Ends all faults, and starts the members that are down. */
  void endAll() {
    simulation.network().heal();
    simulation.network().setLatency(200_000, 0);
    for (SimulatedNode member : members) {
      simulation.disks().setMaxSyncNanos(member.machine(), 1_000_000);
      member.disk().endFailures();
      if (!member.isRunning()) {
        restart(member);
      }
    }
  }

  private void restart(SimulatedNode member) {
    simulation.trace("start", member.machine());
    member.disk().endFailures();
    simulation.disks().setMaxSyncNanos(member.machine(), random.nextInt(10) * MS + 1);
    member.start();
  }
}
