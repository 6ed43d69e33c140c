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
 * Runs simulated processes on one real thread and with a virtual clock. The seed alone determines
 * which thread runs next and when each event happens, so the same seed repeats the same run.
 */
public final class Simulation {
  /**
   * The name of the JUnit {@code @ResourceLock} that every test class needs if it runs simulations.
   * The lock ensures that only one simulation runs in the JVM at a time.
   */
  public static final String LOCK = "simulation";

  /**
   * The simulation that is running. The field is static, because the replacements for static JDK
   * methods, such as {@code System.nanoTime}, have no other way to find the simulation. Therefore,
   * a JVM can run only one simulation at a time.
   */
  private static @Nullable Simulation current;

  /**
   * The time by which each read of the clock advances the clock. Without this, time would never
   * pass for a thread that busy-waits.
   */
  private static final long CLOCK_READ_NANOS = 50;

  /**
   * The maximum time for which a thread is paused when it is preempted at an access to shared data.
   */
  private static final int MAX_PREEMPTION_NANOS = 100_000;

  /**
   * An action that is scheduled for a virtual time, such as a network delivery, a timer, the
   * completion of an fsync, or a fault.
   */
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

  /** The number of threads that have begun to run and have not ended. */
  private int begunThreads;

  /**
   * The length of the pause that the current thread is about to take, or 0 if no pause is
   * beginning. {@link #pause} sets this field and calls {@code Thread.yield()}. The JDK then passes
   * the yielding thread to {@code ready()}, which reads this field and delays the thread by that
   * time.
   */
  private long pauseNanos;

  private long now = 1_000_000_000;
  private long eventNumber;
  private long steps;
  private long hash;
  private boolean ended;

  /** Creates a simulation without processes, and makes it the current one. */
  public Simulation(long seed) {
    // Scrambles the seed, because with consecutive seeds the first numbers of a Random hardly
    // differ.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    current = this;
  }

  /** Returns the simulation that is running. */
  public static Simulation current() {
    return Objects.requireNonNull(current, "no simulation is running");
  }

  /** Returns the only source of random numbers of this simulation. */
  public Random random() {
    return random;
  }

  public SimulatedConnections network() {
    return network;
  }

  /** Returns the object that sets how long an fsync takes on each machine. */
  public DiskConditions disks() {
    return disks;
  }

  Monitors monitors() {
    return monitors;
  }

  /**
   * Sets how often a thread yields to other threads just before it takes a lock, per 1,000 lock
   * acquisitions.
   */
  public void preempt(int per1000Locks) {
    preemptionsPer1000 = per1000Locks;
  }

  /**
   * Sets how many of 1,000 calls of {@link LockSupport#parkNanos} return spuriously, as the
   * contract of that method allows.
   */
  void returnEarly(int per1000Parks) {
    earlyReturnsPer1000 = per1000Parks;
  }

  /** Returns the virtual time in nanoseconds, which is the same for all processes. */
  public long now() {
    return now;
  }

  /**
   * Returns the number of steps so far. A step is one scheduled event, such as a network delivery,
   * a timer, the completion of an fsync, or a fault.
   */
  public long steps() {
    return steps;
  }

  /**
   * Returns a hash of all events and scheduling decisions so far, in their order. Two runs with the
   * same seed must have the same hash.
   */
  public long hash() {
    return hash;
  }

  // Processes

  /** Creates a process on the simulated machine with the given number. */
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

  /** Ends all threads of a process at once, and closes its connections as the kernel would. */
  public void kill(SimulatedProcess process) {
    trace("kill", process.machine);
    process.alive = false;
    network.processEnded(process);
  }

  /**
   * Pauses all threads of a process for the given time. This happens to a real process when a
   * hypervisor pauses its machine, or when the machine runs short of memory.
   */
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

  /**
   * Schedules an action to run after the given virtual time. If {@code process} is not null and has
   * been killed by then, the action does not run.
   */
  Event after(long nanos, @Nullable SimulatedProcess process, Runnable action) {
    Event event = new Event(now + Math.max(0, nanos), eventNumber++, process, action);
    events.add(event);
    return event;
  }

  /** Parks the current thread like {@link LockSupport#parkNanos}, but on the virtual clock. */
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

  /** Sometimes yields to other threads, to model that a kernel can preempt a thread at any time. */
  @SuppressWarnings("ThreadPriorityCheck") // the yield makes this simulation pick a random thread
  void maybePreempt() {
    if (preemptionsPer1000 > 0 && random.nextInt(1000) < preemptionsPer1000) {
      Thread.yield();
    }
  }

  /**
   * Sometimes pauses the current thread briefly before it accesses shared data, as a kernel does if
   * other threads need the processor. Scheduled events can happen during the pause.
   *
   * <p>The probability of a pause is a tenth of the probability that {@link #preempt} sets for lock
   * acquisitions, because accesses are much more frequent than lock acquisitions.
   */
  static void maybePreemptAtAccess() {
    Simulation simulation = current;
    // Simulated classes can also be called before a simulation starts, and between its steps. No
    // simulated thread is running then, so there is nothing to pause.
    if (simulation != null
        && simulation.running != null
        && simulation.preemptionsPer1000 > 0
        && simulation.random.nextInt(10_000) < simulation.preemptionsPer1000) {
      simulation.pause(1 + simulation.random.nextInt(MAX_PREEMPTION_NANOS));
    }
  }

  /**
   * Pauses the current thread for the given virtual time, by yielding instead of parking.
   *
   * <p>Parking would interfere with the simulated code. Another thread may already have called
   * {@code unpark} for this thread, and parking here would consume that permit, so the simulated
   * code would miss its wake-up. Calling {@code unpark} after every pause would avoid this, but the
   * extra permits would hide real lost wake-ups in the simulated code.
   *
   * <p>This method has no effect inside a static initializer. The JVM pins a virtual thread to its
   * carrier thread there, so the thread cannot yield.
   */
  @SuppressWarnings("ThreadPriorityCheck") // the yield calls ready(), which delays the thread
  private void pause(long nanos) {
    pauseNanos = nanos;
    Thread.yield();
    pauseNanos = 0;
  }

  // The scheduler

  /**
   * Runs the simulation until {@link #end} is called or a failure occurs.
   *
   * @throws AssertionError if a thread has failed, or if no thread can ever run again
   */
  public void run() {
    runUntil(() -> ended);
  }

  /** Runs the simulation like {@link #run}, but until all threads have ended. */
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

  /**
   * Records an occurrence, such as a kill or a cut link. Adds it to the {@link #hash()}, to the
   * {@link #totals()}, and to the {@link #journal()} if that is enabled.
   *
   * @param what the kind of occurrence
   * @param value a detail, such as the number of the affected machine
   */
  public void trace(String what, long value) {
    mix(what.hashCode() + value);
    totals.merge(what, 1L, Long::sum);
    if (journal != null) {
      journal.append(now).append(' ').append(what).append(' ').append(value).append('\n');
    }
  }

  /** Adds a log message of a simulated class to the {@link #journal()}, if that is enabled. */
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

  /** Returns how often each kind of occurrence was passed to {@link #trace}. */
  public Map<String, Long> totals() {
    return totals;
  }

  /**
   * Returns the text record of this run, with a line for each call of {@link #trace} and for each
   * log message. The text is empty unless the system property {@code simulation.journal} is true.
   */
  public String journal() {
    return journal == null ? "" : journal.toString();
  }
}
