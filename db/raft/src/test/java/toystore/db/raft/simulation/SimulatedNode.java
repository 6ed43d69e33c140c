package toystore.db.raft.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogGroup;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogStorageException;
import toystore.db.log.MemberRejoin;
import toystore.db.log.ReplicatedLog;
import toystore.db.raft.BuiltinLogEngine;
import toystore.tests.support.disk.SimulatedDisk;
import toystore.tests.support.simulation.SimulatedProcess;
import toystore.tests.support.simulation.Simulation;

/** A machine with its disk, and the process of the member that runs on it. */
final class SimulatedNode {
  private static final BuiltinLogEngine ENGINE = new BuiltinLogEngine();
  private static final Duration REJOIN_TIMEOUT = Duration.ofSeconds(20);

  private final World world;
  private final LogGroup group;
  private SimulatedDisk disk = new SimulatedDisk();

  /** The last entry whose changes the state machine has made durable. */
  LogPosition durablePosition = LogPosition.NONE;

  private @Nullable SimulatedProcess process;
  private @Nullable SimulatedState state;
  private @Nullable ReplicatedLog log;
  private boolean diskLost;
  private boolean diskFaulty;

  SimulatedNode(World world, LogGroup group) {
    this.world = world;
    this.group = group;
  }

  World world() {
    return world;
  }

  String name() {
    return group.self().name();
  }

  int machine() {
    return group.self().id();
  }

  SimulatedDisk disk() {
    return disk;
  }

  @Nullable SimulatedProcess process() {
    return process;
  }

  boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** The log of the running process, or null while the member starts or is down. */
  @Nullable ReplicatedLog log() {
    return isRunning() ? log : null;
  }

  LogPosition applied() {
    return isRunning() && state != null ? state.applied() : LogPosition.NONE;
  }

  // Starting and ending

  void start() {
    Simulation simulation = Simulation.current();
    simulation.network().setPower(machine(), true);
    SimulatedProcess started = simulation.newProcess(machine());
    simulation.advanceClock(started, simulation.random().nextInt(1_000_000_000));
    process = started;
    diskFaulty = false;
    log = null;
    state = null;
    simulation.start(started, "main", () -> run(started));
  }

  private void run(SimulatedProcess started) {
    SimulatedState opened = new SimulatedState(this, world.history());
    state = opened;
    Path directory = disk.root().resolve("raft");
    try {
      CheckedLogFiles.Intact files = open(directory, opened);
      diskLost = false;
      log = files.start(world.settings(machine()), opened, new Listener(started));
      world.startClients(this, started);
    } catch (LogStorageException e) {
      halt(started, "cannot start", e);
    } catch (IOException e) {
      // The other members must all take part when this member rejoins. It tries again later.
      Simulation.current().trace("cannot rejoin", machine());
      Simulation.current().kill(started);
    }
  }

  private CheckedLogFiles.Intact open(Path directory, SimulatedState opened) throws IOException {
    return switch (ENGINE.open(group, directory)) {
      case CheckedLogFiles.Intact intact -> intact;
      case CheckedLogFiles.Absent absent when diskLost -> {
        MemberRejoin.RejoinPoint point =
            MemberRejoin.findRejoinPoint(group, new SimulatedPeers(world, this), REJOIN_TIMEOUT);
        Simulation.current().trace("rejoin", machine());
        yield MemberRejoin.rejoin(ENGINE, group, directory, opened, point).files();
      }
      case CheckedLogFiles.Absent absent ->
          ENGINE.create(group, directory, opened.recoveredPosition());
      case CheckedLogFiles.Damaged damaged ->
          throw new AssertionError(name() + " is damaged: " + damaged.reason());
    };
  }

  private void halt(SimulatedProcess halting, String message, @Nullable Throwable cause) {
    if (!diskFaulty) {
      throw new AssertionError(name() + " failed without a fault: " + message, cause);
    }
    Simulation.current().trace("halt", machine());
    Simulation.current().kill(halting);
  }

  private final class Listener implements LogListener {
    private final SimulatedProcess listening;

    private Listener(SimulatedProcess listening) {
      this.listening = listening;
    }

    @Override
    public void leadershipStarted(long term) {
      Simulation.current().trace("leads", term);
      world.history().leads(name(), term);
    }

    @Override
    public void fatal(String message, @Nullable Throwable cause) {
      halt(listening, message, cause);
    }
  }

  /** Ends the process. The kernel and its page cache stay. */
  void crash() {
    SimulatedProcess running = process;
    if (running != null && running.isAlive()) {
      Simulation.current().kill(running);
    }
  }

  /** The machine is replaced by an empty one. */
  void loseDisk() {
    Simulation.current().trace("disk lost", machine());
    crash();
    disk = new SimulatedDisk();
    durablePosition = LogPosition.NONE;
    diskLost = true;
  }

  boolean isDiskLost() {
    return diskLost;
  }

  /** From now until its next start, this member may halt. */
  void diskFails() {
    diskFaulty = true;
  }

  /** The machine loses its power, and any part of what was not synced. */
  void losePower() {
    Simulation simulation = Simulation.current();
    simulation.trace("power", machine());
    simulation.network().setPower(machine(), false);
    crash();
    disk = disk.afterPowerLoss(simulation.random());
  }
}
