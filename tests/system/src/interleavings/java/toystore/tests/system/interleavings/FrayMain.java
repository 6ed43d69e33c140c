package toystore.tests.system.interleavings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.logging.LogManager;
import kotlin.Unit;
import org.pastalab.fray.core.TestRunner;
import org.pastalab.fray.core.ThreadContext;
import org.pastalab.fray.core.command.Configuration;
import org.pastalab.fray.core.command.ExecutionInfo;
import org.pastalab.fray.core.command.LambdaExecutor;
import org.pastalab.fray.core.command.NetworkDelegateType;
import org.pastalab.fray.core.command.SystemTimeDelegateType;
import org.pastalab.fray.core.observers.TimelineCoverageType;
import org.pastalab.fray.core.randomness.ControlledRandom;
import org.pastalab.fray.core.randomness.RandomnessProvider;
import org.pastalab.fray.core.scheduler.PCTScheduler;
import org.pastalab.fray.core.scheduler.POSScheduler;
import org.pastalab.fray.core.scheduler.Scheduler;
import org.pastalab.fray.rmi.ScheduleObserver;
import toystore.tests.support.simulation.ReplacingLoader;

/**
 * Searches the interleavings of one {@link RaceScenario}, in a process that {@link FrayJdk} has
 * started. At the first finding, Fray prints the finding and ends the process with exit code 1.
 */
final class FrayMain implements ScheduleObserver<ThreadContext> {
  /**
   * How far the clock of Fray advances at each step. The tick is so short that the number of steps
   * has no effect on timers: this number varies while the JVM loads classes.
   */
  private static final long TICK_NANOS = 1;

  /** How often the scheduler PCT lowers the priority of the running thread in an interleaving. */
  private static final int PRIORITY_CHANGES = 5;

  private final Class<?> scenario;
  private final Random seeds;
  private final Path reports;
  private long switches;

  /** A hash of all thread switches. It shows whether two searches were the same. */
  private int scheduleHash;

  private FrayMain(Class<?> scenario, long seed, Path reports) {
    this.scenario = scenario;
    this.seeds = new Random(seed);
    this.reports = reports;
  }

  /** The arguments are the class, the number of interleavings, the seed and a report directory. */
  public static void main(String[] args) throws IOException, ClassNotFoundException {
    LogManager.getLogManager().reset();
    MemorySocket.install();
    Class<?> scenario =
        new ReplacingLoader(ReplacingLoader.UNCHANGED, List.of("toystore.db."), JdkStandIns.METHODS)
            .loadClass(args[0]);
    int interleavings = Integer.parseInt(args[1]);
    FrayMain main = new FrayMain(scenario, Long.parseLong(args[2]), Path.of(args[3]));
    // Partial order sampling switches threads often. PCT delays few threads, but for long.
    main.search(new POSScheduler(main.randomness()), interleavings / 2);
    main.search(new PCTScheduler(main.randomness(), PRIORITY_CHANGES, 0), interleavings / 2);
    System.out.printf(
        "%d interleavings without a finding, %d thread switches, schedule %08x%n",
        interleavings, main.switches, main.scheduleHash);
  }

  private ControlledRandom randomness() {
    return new ControlledRandom(new ArrayList<>(), new ArrayList<>(), new Random(seeds.nextLong()));
  }

  private void search(Scheduler scheduler, int interleavings) {
    System.out.println("scheduler " + scheduler.getClass().getSimpleName());
    Configuration configuration = configuration(scheduler, this::randomness, interleavings);
    configuration.getScheduleObservers().add(this);
    // The runner writes its progress to the stream that it finds when it is created.
    PrintStream out = System.out;
    System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
    TestRunner runner = new TestRunner(configuration);
    System.setOut(out);
    Throwable finding = runner.run();
    if (finding != null) {
      throw new AssertionError(finding);
    }
  }

  private Configuration configuration(
      Scheduler scheduler, RandomnessProvider randomness, int interleavings) {
    return new Configuration(
        new ExecutionInfo(
            new LambdaExecutor(this::runOnce),
            /* ignoreUnhandledExceptions= */ false,
            /* interleaveMemoryOps= */ false,
            /* maxScheduledStep= */ -1),
        reports,
        interleavings,
        /* timeout= */ Integer.MAX_VALUE,
        scheduler,
        randomness,
        /* fullSchedule= */ false,
        /* exploreMode= */ false,
        /* noExitWhenBugFound= */ false,
        /* isReplay= */ false,
        /* noFray= */ false,
        /* dummyRun= */ false,
        NetworkDelegateType.NONE,
        SystemTimeDelegateType.MOCK,
        TICK_NANOS,
        /* ignoreTimedBlock= */ false,
        /* sleepAsYield= */ false,
        /* resetClassLoader= */ false,
        /* redirectStdout= */ false,
        /* abortThreadExecutionAfterMainExit= */ false,
        /* resolveRacingOperationStackTraceHash= */ false,
        TimelineCoverageType.NONE);
  }

  private Unit runOnce() {
    try {
      ((RaceScenario) scenario.getConstructor().newInstance()).run(new Random(seeds.nextLong()));
    } catch (Exception e) {
      throw new AssertionError("the scenario has failed: " + e, e);
    }
    return Unit.INSTANCE;
  }

  @Override
  public void onNewSchedule(Collection<? extends ThreadContext> threads, ThreadContext next) {}

  @Override
  public void onContextSwitch(ThreadContext current, ThreadContext next) {
    switches++;
    scheduleHash = 31 * scheduleHash + next.getIndex();
  }
}
