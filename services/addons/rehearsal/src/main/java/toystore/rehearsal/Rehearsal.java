package toystore.rehearsal;

import static java.util.Objects.requireNonNullElse;
import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.patience.Patience;
import toystore.db.log.threads.Daemons;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.call.Call;
import toystore.internal.call.CatalogCalls;
import toystore.internal.http.ApiException;
import toystore.internal.message.RehearsalCheck;
import toystore.internal.message.RehearsalCue;
import toystore.internal.message.RehearsalState;
import toystore.internal.time.Deadline;
import toystore.node.Node;
import toystore.node.RehearsalCopy;
import toystore.node.http.NodeRoutes;
import toystore.node.metrics.Meters;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.ConfigException;
import toystore.settings.Role;
import toystore.settings.StoreConfig;

/**
 * Runs rehearsals on a front end. A rehearsal is a simulated sale against temporary copies of the
 * nodes, which run inside the real nodes' processes. It makes the JVMs compile the code for sales
 * before real buyers come (docs/internals/design/opening.md).
 *
 * <p>One thread waits until the store is idle shortly before a sale opens, or until an operator
 * asks for a rehearsal. It makes sure that no other front end is rehearsing, and then starts and
 * supervises a {@link ThrowawaySale}.
 */
public final class Rehearsal implements AutoCloseable {
  private static final Duration POLL = Duration.ofSeconds(3);
  private static final Duration SHORTEST = Duration.ofSeconds(20);

  /**
   * The time between the end of a rehearsal and the opening of the sale. In this time, the
   * temporary copies of the nodes stop and the JIT compilers finish their work.
   */
  private static final Duration MARGIN_BEFORE_OPENING = Duration.ofSeconds(5);

  private static final Duration LONGEST_WITH_PAUSES =
      RehearsalCopy.LONGEST.minus(MARGIN_BEFORE_OPENING);

  /**
   * The lowest base port of a rehearsal. Each rehearsal picks a random base port, from which the
   * temporary copies of the nodes derive their ports. These ports lie above the ephemeral ports
   * that Linux uses for outgoing connections. The manual documents their range.
   */
  private static final int FIRST_PORT_BASE = 61_000;

  private static final int PORT_BASES = 4_000;

  private final Node node;
  private final RehearsalCopy rehearsalCopy;
  private final NodeCaller caller;
  private final LeaderClient catalog;
  private final RehearsalWatch.Own own;
  private final RehearsalAgenda agenda;
  private final Semaphore demands = new Semaphore(0);
  private final PeriodicTask checks = PeriodicTask.interruptible("rehearsal");
  private final Thread thread;

  /**
   * Whether this front end claims the right to rehearse. Only one front end may rehearse at a time.
   * A front end first sets this flag, and then asks the other front ends once more whether they
   * have set theirs. So if two front ends claim at once, at least one of them sees the other's
   * claim and backs off.
   */
  private volatile boolean claimsRehearsal;

  /**
   * Creates an instance whose thread does not run yet.
   *
   * @param ready returns whether the front end can serve purchases
   */
  public Rehearsal(
      Node node, RehearsalCopy rehearsalCopy, NodeCaller caller, BooleanSupplier ready) {
    this.node = node;
    this.rehearsalCopy = rehearsalCopy;
    this.caller = caller;

    this.catalog = LeaderClient.of(caller, node::config, Role.CATALOG, LeaderObserver.NONE);
    this.own =
        new RehearsalWatch.Own(node.self(), rehearsalCopy::answer, ready, Patience.ofThisMachine());
    boolean automatic = node.config().catalog().rehearseBefore().compareTo(SHORTEST) >= 0;
    this.agenda = new RehearsalAgenda(node.name(), automatic, System::nanoTime);
    this.thread = Daemons.platform("rehearsal", this::run);
  }

  /** Adds the routes and metrics, and starts the thread that runs a rehearsal when one is due. */
  public Rehearsal start(NodeRoutes routes) {
    routes
        .serve(NodeCalls.CHECK_REHEARSAL, this::answer)
        .serve(NodeCalls.REHEARSAL, _ -> agenda.state())
        .serve(NodeCalls.REHEARSE, this::startOrStop);
    Meters.gauge(
        node.metrics(),
        "toystore.rehearsing",
        "1 while a rehearsal runs or pauses, otherwise 0.",
        () -> agenda.state().phase().hasThrowawayStore() ? 1 : 0);
    Meters.counterOf(
        node.metrics(),
        "toystore.rehearsal.requests",
        "Successful requests of rehearsals.",
        agenda,
        RehearsalAgenda::requests);
    thread.start();
    return this;
  }

  private RehearsalCheck.Answer answer(RehearsalCheck check) {
    RehearsalCheck.Answer asNode = rehearsalCopy.answer(check);
    return new RehearsalCheck.Answer(
        asNode.serves(),
        asNode.lacksHeap(),
        asNode.rehearses() || claimsRehearsal,
        agenda.isAutomatic());
  }

  private RehearsalState startOrStop(NodeCalls.Rehearse request) {
    long longest = RehearsalState.LONGEST.toSeconds();
    long seconds = requireNonNullElse(request.seconds(), longest);
    if (seconds > longest) {
      throw ApiException.badRequest("seconds must be from 0 to " + longest);
    }
    if (seconds == 0) {
      agenda.stop();
    } else {
      agenda.demand(Duration.ofSeconds(seconds));
      demands.release();
    }
    return agenda.state();
  }

  private void run() throws InterruptedException {
    while (true) {
      // Add jitter. Two front ends that want to rehearse at the same time may both back off, and
      // should then try again at different times.
      long pause = POLL.toMillis() - ThreadLocalRandom.current().nextLong(500);
      var _ = demands.tryAcquire(pause, TimeUnit.MILLISECONDS);
      checks.run(this::attemptIfDue);
    }
  }

  private void attemptIfDue() throws InterruptedException {
    if (agenda.demanded() != null || (agenda.isDue() && isIdleBeforeOpening())) {
      attempt();
    } else {
      agenda.noOccasion();
    }
  }

  private boolean isIdleBeforeOpening() {
    Duration time = askCatalog(CatalogCalls.NEXT_OPENING);
    return time != null && time.compareTo(SHORTEST) >= 0;
  }

  /**
   * Asks the catalog for the time until the next sale opens. Returns zero if no sale opens soon,
   * and null if the catalog does not answer.
   */
  private @Nullable Duration askCatalog(Call<Call.Nothing, Long> call) {
    try {
      return Duration.ofMillis(catalog.ask(call.with(NOTHING), Deadline.in(POLL)));
    } catch (ApiException | IOException _) {
      return null;
    }
  }

  private void attempt() throws InterruptedException {
    StoreConfig config = node.config();
    int portBase = FIRST_PORT_BASE + ThreadLocalRandom.current().nextInt(PORT_BASES);
    try {
      var _ = config.forRehearsal(node.name(), portBase);
    } catch (ConfigException _) {
      agenda.cancel("its host lacks a catalog or an order replica");
      return;
    }
    RehearsalWatch watch = new RehearsalWatch(config, caller, own, portBase);
    try {
      Objection objection = watch.lookForCalm();
      if (objection == null) {
        claimsRehearsal = true;
        objection = watch.now();
      }
      if (objection == null) {
        objection = rehearse(config, watch, portBase);
      }
      if (objection != null) {
        agenda.postpone(objection);
      }
    } finally {
      claimsRehearsal = false;
    }
  }

  /**
   * Runs one rehearsal to its end, and returns null. Returns an objection instead, without
   * rehearsing, if the catalog does not answer or a sale opens in a few seconds. An automatic
   * rehearsal also gets an objection if no sale opens soon.
   */
  private @Nullable Objection rehearse(StoreConfig config, RehearsalWatch watch, int portBase)
      throws InterruptedException {
    Duration demanded = agenda.demanded();
    Duration opening = askCatalog(CatalogCalls.NEXT_OPENING_AT_ANY_LOAD);
    if (opening == null) {
      return Objection.occupied("the catalog does not answer");
    }
    Objection tooLate = judge(opening, demanded == null, MARGIN_BEFORE_OPENING.multipliedBy(2));
    if (tooLate != null) {
      return tooLate;
    }
    Duration available = available(opening, watch.waitingFrontEnds());
    Duration wanted = demanded == null ? RehearsalState.LONGEST : demanded;
    Duration length = Collections.min(List.of(wanted, available));
    if (!agenda.begin(length, portBase)) {
      return null;
    }
    RehearsalRun run = new RehearsalRun(node.name(), length, available, System::nanoTime);
    RehearsalCue cue =
        new RehearsalCue(node.name(), portBase, available.plus(MARGIN_BEFORE_OPENING).toMillis());
    try (ThrowawaySale sale =
        new ThrowawaySale(
            config,
            cue,
            caller,
            rehearsalCopy,
            buyer -> run.allows(buyer) && !rehearsalCopy.hasRealRequests())) {
      Deadline nextQuestion = Deadline.in(POLL.dividedBy(2));
      Objection objection = null;
      while (agenda.report(run.after(objection, sale))) {
        objection = watch.next();
        // Ask the catalog again periodically, because the sale's opening time can be changed.
        if (objection == null && nextQuestion.passed()) {
          Duration time = askCatalog(CatalogCalls.NEXT_OPENING_AT_ANY_LOAD);
          objection = time == null ? null : judge(time, demanded == null, POLL);
          nextQuestion = Deadline.in(POLL.dividedBy(2));
        }
      }
    }
    return null;
  }

  private static @Nullable Objection judge(Duration opening, boolean needsOne, Duration least) {
    if (opening.isZero()) {
      return needsOne ? new Objection(Objection.Kind.FINAL, "no opening is near any more") : null;
    }
    return opening.compareTo(least) <= 0
        ? new Objection(Objection.Kind.FINAL, "a sale opens in a few seconds")
        : null;
  }

  /**
   * Returns the longest time, including pauses, that this front end may rehearse. The time until
   * the opening is divided equally between this front end and the front ends that have yet to
   * rehearse.
   *
   * @param opening the time until the next sale opens, or zero if no sale opens soon
   */
  static Duration available(Duration opening, int waitingFrontEnds) {
    if (opening.isZero()) {
      return LONGEST_WITH_PAUSES;
    }
    Duration all = opening.minus(MARGIN_BEFORE_OPENING);
    Duration share = Collections.max(List.of(all.dividedBy(1L + waitingFrontEnds), SHORTEST));
    return Collections.min(List.of(share, all, LONGEST_WITH_PAUSES));
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
