package toystore.db.raft.simulation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedLog;
import toystore.tests.support.simulation.SimulatedConnections;
import toystore.tests.support.simulation.SimulatedProcess;
import toystore.tests.support.simulation.Simulation;

/**
 * A group of members with clients and faults. The seed decides everything that happens. A world
 * ends with a phase without faults, in which all members must become equal.
 */
public class World implements LongFunction<Simulation> {
  private static final UUID GROUP = new UUID(1, 2);
  private static final long SECOND = 1_000_000_000;
  private static final long RECOVERY_NANOS = 300 * SECOND;

  private final List<SimulatedNode> members = new ArrayList<>();
  private final History history = new History();
  private long lastCommand;
  private int snapshotEntries;
  private int segmentBytes;
  private int preserveEntries;
  private int clients;
  private int maxPauseMs;
  private int maxBytes;
  private long faultNanos;

  /** Runs one world. Call this method once for each object. */
  @Override
  public Simulation apply(long seed) {
    Simulation simulation = new Simulation(seed);
    Random random = simulation.random();
    int size = drawSize(random);
    snapshotEntries = random.nextBoolean() ? Integer.MAX_VALUE : 5 + random.nextInt(200);
    segmentBytes = 4096 << random.nextInt(9);
    preserveEntries = random.nextInt(20);
    clients = 1 + random.nextInt(3);
    maxPauseMs = random.nextInt(4) == 0 ? 1 : 100;
    maxBytes = List.of(10, 100, 1_000, 6_000).get(random.nextInt(4));
    // Busy clients cause as many steps in a shorter time.
    faultNanos = (5 + random.nextInt(60)) * SECOND / (maxPauseMs == 1 ? 10 : 1);
    List<Member> group =
        IntStream.rangeClosed(1, size)
            .mapToObj(m -> new Member("m" + m, m, "127.0.0.1", SimulatedConnections.FIRST_PORT + m))
            .toList();
    group.forEach(m -> members.add(new SimulatedNode(this, new LogGroup(GROUP, m, group))));
    simulation.start(simulation.newProcess(0), "world", this::run);
    simulation.run();
    return simulation;
  }

  int drawSize(Random random) {
    return random.nextInt(8) == 0 ? 1 + 4 * random.nextInt(2) : 3;
  }

  private void run() {
    try {
      Simulation simulation = Simulation.current();
      members.forEach(SimulatedNode::start);
      Faults faults = new Faults(members);
      causeFaults(faults);
      faults.endAll();
      awaitEqual(faults);
      // Whatever was acknowledged must survive that all members lose power at once.
      members.forEach(SimulatedNode::losePower);
      awaitEqual(faults);
      simulation.end();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Causes the faults of this world, and returns when no more faults are to begin. */
  void causeFaults(Faults faults) throws InterruptedException {
    faults.run(faultNanos);
  }

  /** Waits until all members have applied a command that was submitted after this call. */
  private void awaitEqual(Faults faults) throws InterruptedException {
    Simulation simulation = Simulation.current();
    long end = simulation.now() + RECOVERY_NANOS;
    long before = history.lastIndex();
    long acknowledged = history.acknowledged();
    while (history.acknowledged() == acknowledged || !allHave(before + 1)) {
      if (simulation.now() > end) {
        throw new AssertionError("the group does not recover: " + describe());
      }
      Thread.sleep(500);
      faults.endAll();
    }
  }

  private boolean allHave(long index) {
    return members.stream().allMatch(member -> member.applied().index() >= index);
  }

  private String describe() {
    return members.stream()
        .map(m -> m.name() + " " + (m.log() == null ? "down" : m.applied()))
        .toList()
        .toString();
  }

  // For the members

  History history() {
    return history;
  }

  long nextCommand() {
    return ++lastCommand;
  }

  LogSettings settings(int member) {
    int higher = members.size() - member;
    return new LogSettings(
        Duration.ofMillis(300),
        Duration.ofMillis(600),
        Duration.ofMillis(higher == 0 ? 50 : 300 * (1 + 2L * higher)),
        Duration.ofMillis(600),
        Duration.ofSeconds(1),
        segmentBytes,
        snapshotEntries,
        preserveEntries);
  }

  void startClients(SimulatedNode member, SimulatedProcess process) {
    ReplicatedLog log = member.log();
    if (log != null) {
      for (int i = 0; i < 2 * clients; i++) {
        boolean reads = i % 2 == 0;
        Client client = new Client(member, log, history, reads, maxPauseMs, maxBytes);
        Simulation.current().start(process, "client", client);
      }
    }
  }

  List<SimulatedNode> members() {
    return members;
  }

  SimulatedNode member(String name) {
    return members.stream().filter(m -> m.name().equals(name)).findFirst().orElseThrow();
  }

  /** Whether packets between these members arrive in both directions now. */
  boolean isConnected(SimulatedNode a, SimulatedNode b) {
    SimulatedConnections network = Simulation.current().network();
    return network.delivers(a.machine(), b.machine()) && network.delivers(b.machine(), a.machine());
  }

  /** Reads the position of another member's state over the network. */
  LogPosition fetchState(SimulatedNode to, String from) throws IOException {
    SimulatedNode source = member(from);
    if (source.log() == null || !isConnected(source, to)) {
      throw new IOException(from + " does not answer");
    }
    return source.applied();
  }
}
