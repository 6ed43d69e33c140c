package toystore.replica;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogStorageException;
import toystore.db.log.threads.PeriodicTask;
import toystore.db.log.tls.PeerRole;
import toystore.internal.call.Call;
import toystore.internal.time.Deadline;
import toystore.runtime.call.NodeCaller;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Detects that the files of this running replica were deleted, moved or replaced, and then makes
 * the replica refuse changes. A process can write to a deleted file without an error, so a thread
 * checks the paths twice a second. Requests such as purchases do not check the paths themselves,
 * but use the result of the last check.
 *
 * <p>After a loss, this replica asks the other members whether they have their files:
 *
 * <ul>
 *   <li>If a majority of the group has its files, each committed entry is on at least one of these
 *       members. This replica then halts.
 *   <li>Otherwise the files that this process still has open may be the last copy of the data. The
 *       replica then keeps running, so that an operator can make a backup. A leader would still
 *       count this replica towards a majority, although its writes go to lost files. The replica
 *       therefore tells all order replicas and catalog replicas to refuse changes too. They all
 *       accept changes again if the files come back.
 * </ul>
 *
 * <p>When a node that was kept running for a backup is stopped, it does not close its files.
 * Somebody may have put copies at their paths in the meantime, and closing would damage these
 * copies.
 */
final class FileLossMonitor implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(FileLossMonitor.class.getName());
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /**
   * How long this replica waits after a loss before it asks the other replicas about their files.
   * If somebody is deleting the files of all replicas, the deletion will have reached the other
   * replicas by then.
   */
  private static final Duration GRACE = Duration.ofMillis(200);

  /** How long this replica refuses changes after another replica has last reported a loss to it. */
  private static final Duration NOTICE_TIME = Duration.ofSeconds(3);

  /**
   * A request that asks a replica whether it has its files. It can also report the sender's own
   * loss, which makes the receiver refuse changes.
   *
   * @param loss a description of the sender's loss, or null if the sender has not yet decided
   *     whether it halts or keeps running
   */
  record Notice(@Nullable String loss) {}

  record Answer(boolean hasFiles) {}

  static final Call<Notice, Answer> CALL =
      Call.message("/lost-files", Notice.class, Answer.class, PeerRole.ORDER)
          .onlyFor(PeerRole.ORDER, PeerRole.CATALOG);

  private record Received(String loss, Deadline end) {}

  private final Topology.Node self;
  private final Supplier<StoreConfig> config;
  private final Supplier<@Nullable String> missing;
  private final NodeCaller caller;
  private final Consumer<String> leave;
  private final PeriodicTask timer = PeriodicTask.interruptible("file-loss");
  private volatile @Nullable String ownLoss;
  private volatile @Nullable Received received;

  /**
   * Creates a monitor that has not started.
   *
   * @param missing see {@link ReplicaFiles#missing}
   * @param leave halts this replica; receives a description of the lost files
   */
  FileLossMonitor(
      Topology.Node self,
      Supplier<StoreConfig> config,
      Supplier<@Nullable String> missing,
      NodeCaller caller,
      Consumer<String> leave) {
    this.self = self;
    this.config = config;
    this.missing = missing;
    this.caller = caller;
    this.leave = leave;
  }

  void start() {
    timer.start(Thread.ofPlatform(), INTERVAL, this::step);
  }

  /**
   * Returns the reason why this replica must refuse changes, or null if it may accept them. Makes
   * no system call.
   */
  @Nullable String loss() {
    String own = ownLoss;
    Received other = received;
    return own != null || other == null || other.end.passed() ? own : other.loss;
  }

  Answer answer(Notice notice) {
    if (notice.loss() != null) {
      received = new Received(notice.loss(), Deadline.in(NOTICE_TIME));
    }
    return new Answer(findLoss() == null);
  }

  /**
   * Checks the files now. Returns a description of the loss, or null if nothing is lost. If the
   * files cannot be checked, returns the result of the last periodic check.
   */
  @Nullable String findLoss() {
    try {
      String what = missing.get();
      return what == null ? null : self.name() + " has lost " + what;
    } catch (LogStorageException e) {
      LOG.log(Level.DEBUG, "the files cannot be checked now", e);
      return ownLoss;
    }
  }

  private void step() throws InterruptedException {
    if (!check()) {
      timer.close();
    }
  }

  /**
   * Checks the files and reacts to a loss. Returns false if this replica halts, and true if it
   * keeps running.
   */
  boolean check() throws InterruptedException {
    boolean isNew = ownLoss == null;
    String loss = findLoss();
    ownLoss = loss;
    if (loss != null && isNew) {
      LOG.log(Level.ERROR, loss + ", and refuses changes; 'toyctl status' says what helps");
      Thread.sleep(GRACE);
      loss = findLoss();
      ownLoss = loss;
    }
    if (loss == null) {
      if (!isNew) {
        LOG.log(Level.INFO, "{0} has its files again", self.name());
      }
      return true;
    }
    // After a new loss, first ask the other replicas about their files without reporting the loss,
    // because a report makes them refuse changes. If a majority has its files, this replica halts,
    // and the other replicas never stop accepting changes.
    if ((isNew && majorityHasFiles(new Notice(null))) || majorityHasFiles(new Notice(loss))) {
      leave.accept(loss);
      return false;
    }
    return true;
  }

  private boolean majorityHasFiles(Notice notice) {
    StoreConfig now = config.get();
    now.nodes(self.role() == Role.ORDER ? Role.CATALOG : Role.ORDER)
        .forEach(other -> {
          var _ = ask(now.url(other), notice);
        });
    List<Topology.Node> group = now.nodes(self.role());
    List<CompletableFuture<Boolean>> answers =
        group.stream()
            .filter(member -> !member.name().equals(self.name()))
            .map(member -> ask(now.url(member), notice))
            .toList();
    return answers.stream().filter(CompletableFuture::join).count() > group.size() / 2;
  }

  private CompletableFuture<Boolean> ask(String url, Notice notice) {
    return caller
        .askLater(url, CALL.with(notice), NOTICE_TIME)
        .handle((answer, failure) -> failure == null && answer.hasFiles())
        .completeOnTimeout(false, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    timer.close();
  }
}
