package toystore.tests.support.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs simulated processes on one real thread and on a virtual clock. The seed alone decides which
 * thread runs next and when each event happens, so the same seed repeats the same run.
 */
public final class Simulation {
  /** Test classes that run simulations need a {@code @ResourceLock} with this name. */
  public static final String LOCK = "simulation";

  /**
   * The processes call static methods of the JDK, so their replacements need a static field.
   * Therefore, a JVM can run only one simulation at a time.
   */
  private static @Nullable Simulation current;

  /** How much time each reading of the clock takes, so that a thread that spins sees time pass. */
  private static final long CLOCK_READ_NANOS = 50;

  /** How long a thread is stopped at most when it accesses shared data. */
  private static final int MAX_PREEMPTION_NANOS = 100_000;

  /** A delivery, a timer, the completion of a sync, or a fault. */
  static final class Event implements Comparable<Event> {
    private final long time;
    private final long number;
    private final @Nullable SimulatedProcess process;
    private final Runnable action;
    private boolean cancelled;

    private Event(long time, long number, @Nullable SimulatedProcess process, Runnable action) {
      this.time = time;
      this.number = number;
      this.process = process;
      this.action = action;
    }

    void cancel() {
      cancelled = true;
    }

    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(time, other.time);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  private record Ready(SimulatedProcess process, Runnable task) {}

  private final Random random;
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final List<Ready> ready = new ArrayList<>();
  private final SimulatedConnections network = new SimulatedConnections(this);
  private final Monitors monitors = new Monitors();
  private final DiskConditions disks = new DiskConditions();
  private final @Nullable StringBuilder journal =
      Boolean.getBoolean("simulation.journal") ? new StringBuilder() : null;
  private final Map<String, Long> totals = new TreeMap<>();
  private @Nullable SimulatedProcess running;
  private @Nullable Throwable failure;
  private int preemptionsPer1000;
  private int earlyReturnsPer1000;

  /** The threads that have begun and not ended. */
  private int begunThreads;

  /** How long the thread that yields right now must wait before it is ready again. */
  private long pauseNanos;

  private long now = 1_000_000_000;
  private long eventNumber;
  private long steps;
  private long hash;
  private boolean ended;

  /** Creates a simulation without processes, and makes it the current one. */
  public Simulation(long seed) {
    // For seeds in sequence, the first numbers of a Random hardly differ.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    current = this;
  }

  /** The simulation that runs now. */
  public static Simulation current() {
    return Objects.requireNonNull(current, "no simulation is running");
  }

  /** The only source of random numbers of this simulation. */
  public Random random() {
    return random;
  }

  public SimulatedConnections network() {
    return network;
  }

  /** How long syncs take on each machine. */
  public DiskConditions disks() {
    return disks;
  }

  Monitors monitors() {
    return monitors;
  }

  /** Sets how often a thread lets others run before it takes a lock. */
  public void preempt(int per1000Locks) {
    preemptionsPer1000 = per1000Locks;
  }

  /** Sets how often {@link LockSupport#parkNanos} returns for no reason, as its contract allows. */
  void returnEarly(int per1000Parks) {
    earlyReturnsPer1000 = per1000Parks;
  }

  /** The virtual time in nanoseconds, which is the same for all processes. */
  public long now() {
    return now;
  }

  /** The number of deliveries, timers, completed syncs and faults so far. */
  public long steps() {
    return steps;
  }

  /** A hash of everything that has happened, in order. */
  public long hash() {
    return hash;
  }

  // Processes

  /** Creates a process on this machine. */
  public SimulatedProcess newProcess(int machine) {
    return new SimulatedProcess(this, machine);
  }

  /** Starts a thread of a process. */
  public void start(SimulatedProcess process, String name, Runnable body) {
    process.threads.name(name).start(reporting(body));
  }

  private Runnable reporting(Runnable body) {
    return () -> {
      begunThreads++;
      try {
        body.run();
      } catch (Throwable e) {
        fail(e);
      }
      begunThreads--;
    };
  }

  Thread unstarted(String name, Runnable body) {
    return runningProcess().threads.name(name).unstarted(reporting(body));
  }

  /** Ends the simulation with this failure. */
  public void fail(Throwable e) {
    if (failure == null) {
      failure = e;
    }
  }

  /** Ends the simulation after the current step. */
  public void end() {
    ended = true;
  }

  /** Ends all threads of a process at once. The kernel closes its connections. */
  public void kill(SimulatedProcess process) {
    trace("kill", process.machine);
    process.alive = false;
    network.processEnded(process);
  }

  /** Stops all threads of a process for this time, as a hypervisor or a full memory does. */
  public void suspend(SimulatedProcess process, long nanos) {
    trace("suspend", process.machine);
    process.suspended = true;
    var _ =
        after(
            nanos,
            process,
            () -> {
              process.suspended = false;
              process.suspendedTasks.forEach(task -> ready(process, task));
              process.suspendedTasks.clear();
            });
  }

  /** Moves the clock of a process forward. */
  public void advanceClock(SimulatedProcess process, long nanos) {
    trace("clock", process.machine);
    process.clockOffset += nanos;
  }

  SimulatedProcess runningProcess() {
    return Objects.requireNonNull(running, "called outside of the simulated threads");
  }

  void ready(SimulatedProcess process, Runnable task) {
    if (pauseNanos > 0) {
      var _ = after(pauseNanos, process, () -> ready(process, task));
      pauseNanos = 0;
    } else if (process.suspended) {
      process.suspendedTasks.add(task);
    } else if (process.alive) {
      ready.add(new Ready(process, task));
    }
  }

  // Time

  long nanoTime() {
    now += CLOCK_READ_NANOS;
    return now + runningProcess().clockOffset;
  }

  /** Runs an action later, unless this process has ended by then. */
  Event after(long nanos, @Nullable SimulatedProcess process, Runnable action) {
    Event event = new Event(now + Math.max(0, nanos), eventNumber++, process, action);
    events.add(event);
    return event;
  }

  /** Like {@link LockSupport#parkNanos}. */
  void parkNanos(long nanos) {
    if (nanos > 0) {
      Thread thread = Thread.currentThread();
      Event timer = after(nanos, runningProcess(), () -> LockSupport.unpark(thread));
      LockSupport.park();
      timer.cancel();
    }
  }

  /** Like {@link #parkNanos}, but sometimes returns early. */
  void parkNanosOrLess(long nanos) {
    boolean early = earlyReturnsPer1000 > 0 && random.nextInt(1000) < earlyReturnsPer1000;
    parkNanos(early ? Math.min(nanos, random.nextInt(MAX_PREEMPTION_NANOS)) : nanos);
  }

  /** Waits for this time, even if the thread is interrupted. */
  void sleepUninterruptibly(long nanos) {
    boolean interrupted = false;
    long end = now + nanos;
    while (now < end) {
      parkNanos(end - now);
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sometimes lets other threads run, as a kernel does at any time. */
  @SuppressWarnings("ThreadPriorityCheck") // the scheduler of this class runs a random thread next
  void maybePreempt() {
    if (preemptionsPer1000 > 0 && random.nextInt(1000) < preemptionsPer1000) {
      Thread.yield();
    }
  }

  /**
   * Sometimes stops the current thread for a moment, as a kernel does if other threads need the
   * processor. Events can happen in the meantime. This is ten times less likely than a preemption
   * before a lock, because there are many more accesses than locks.
   */
  static void maybePreemptAtAccess() {
    Simulation simulation = current;
    // A class can also be used before a simulation starts, and between its steps.
    if (simulation != null
        && simulation.running != null
        && simulation.preemptionsPer1000 > 0
        && simulation.random.nextInt(10_000) < simulation.preemptionsPer1000) {
      simulation.pause(1 + simulation.random.nextInt(MAX_PREEMPTION_NANOS));
    }
  }

  /**
   * Stops the current thread without parking it. A park would use up the wake-up of another thread,
   * and a wake-up to make up for that would hide a lost one. In a static initializer, the JVM does
   * not let a virtual thread leave its platform thread, so the thread continues at once.
   */
  @SuppressWarnings("ThreadPriorityCheck") // the yield hands this thread to ready()
  private void pause(long nanos) {
    pauseNanos = nanos;
    Thread.yield();
    pauseNanos = 0;
  }

  // The scheduler

  /**
   * Runs until {@link #end} or a failure.
   *
   * @throws AssertionError if a thread has failed, or if no thread can ever run again
   */
  public void run() {
    runUntil(() -> ended);
  }

  /** Like {@link #run}, until no thread is left. */
  void runUntilThreadsEnd() {
    runUntil(() -> begunThreads == 0 && ready.isEmpty());
  }

  private void runUntil(BooleanSupplier done) {
    while (!done.getAsBoolean() && failure == null) {
      if (current != this) {
        throw new IllegalStateException("another simulation has started in this JVM");
      }
      if (ready.isEmpty()) {
        runNextEvent();
      } else {
        runThread();
      }
    }
    if (failure != null) {
      throw new AssertionError("after " + steps + " steps: " + failure, failure);
    }
  }

  private void runThread() {
    int chosen = ready.size() == 1 ? 0 : random.nextInt(ready.size());
    Ready next = ready.get(chosen);
    Ready last = ready.removeLast();
    if (chosen < ready.size()) {
      ready.set(chosen, last);
    }
    if (next.process().suspended) {
      next.process().suspendedTasks.add(next.task());
    } else if (next.process().alive) {
      mix(31L * next.process().machine + chosen);
      running = next.process();
      next.task().run();
      running = null;
    }
  }

  private void runNextEvent() {
    Event event = events.poll();
    if (event == null) {
      throw new AssertionError("all threads wait for each other");
    }
    if (!event.cancelled && (event.process == null || event.process.alive)) {
      now = Math.max(now, event.time);
      steps++;
      mix(event.number);
      event.action.run();
    }
  }

  private void mix(long value) {
    hash = (hash ^ value ^ now) * 0x9E3779B97F4A7C15L;
    hash ^= hash >>> 32;
  }

  /** Adds something that has happened to the hash, and to the journal if one is written. */
  public void trace(String what, long value) {
    mix(what.hashCode() + value);
    totals.merge(what, 1L, Long::sum);
    if (journal != null) {
      journal.append(now).append(' ').append(what).append(' ').append(value).append('\n');
    }
  }

  /** Adds a message of a simulated class to the journal if one is written. */
  void log(Supplier<String> message) {
    if (journal != null) {
      int machine = running == null ? -1 : running.machine;
      journal
          .append(now)
          .append(" [")
          .append(machine)
          .append("] ")
          .append(message.get())
          .append('\n');
    }
  }

  long nextNumber() {
    return eventNumber++;
  }

  /** How often each kind of thing has happened. */
  public Map<String, Long> totals() {
    return totals;
  }

  /** What has happened, if the system property {@code simulation.journal} is true. */
  public String journal() {
    return journal == null ? "" : journal.toString();
  }
}
