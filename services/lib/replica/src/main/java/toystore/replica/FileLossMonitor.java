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
 * Notices that the files of a replica were deleted, moved or replaced, and stops its changes.
 *
 * <p>If a majority of the group has its files, one of these members has each committed entry, so
 * this replica leaves. Otherwise its open files may be the last copy, and it stays for a backup. It
 * then still counts for a majority, so it tells the replicas of both groups to refuse changes too.
 * All go on if the files come back.
 *
 * <p>A process can write to a deleted file without an error. So a thread looks at the paths twice a
 * second, and a purchase only reads the result. A node that has stayed for a backup ends without
 * closing its files, because their paths may belong to a copy.
 */
final class FileLossMonitor implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(FileLossMonitor.class.getName());
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** The wait before the question. A deletion of all replicas has reached the others by then. */
  private static final Duration GRACE = Duration.ofMillis(200);

  /** How long a replica refuses changes after the last notice of another one. */
  private static final Duration NOTICE_TIME = Duration.ofSeconds(3);

  /**
   * Asks a replica whether it has its files.
   *
   * @param loss what the sender has lost if it stays, or null if it has not decided that yet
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
   * @param leave ends this replica; receives what it has lost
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

  /** Why this replica must refuse changes, or null. Makes no system call. */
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

  /** Looks at the files now. Keeps the last result if they cannot be checked. */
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

  /** Returns whether this replica stays. */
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
    // The first question stops nobody, so the loss of one replica does not delay the others.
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
