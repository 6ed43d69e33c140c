package toystore.order.log;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.GroupContact;
import toystore.db.log.GroupMembership;
import toystore.db.log.LogContent;
import toystore.db.log.LogListener;
import toystore.db.log.LogPosition;
import toystore.db.log.LogSettings;
import toystore.db.log.LogStatus;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.Database;
import toystore.db.storage.WriteBehind;
import toystore.order.journal.Journal;
import toystore.order.log.catchup.OrderBackup;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.catchup.OrderPageCodec;
import toystore.order.log.leader.OrderProposer;
import toystore.replica.MissedStateFetcher;

/** An order log in a real file, whose leader commits each entry at once. */
public final class InstantLog implements ReplicatedLog {
  private final Database database;
  private final Function<Journal, List<OrderFeature>> features;
  private OrderLog state;
  private final List<OrderLogCommand> commands = new ArrayList<>();
  private boolean leads = true;
  private long term = 1;
  private @Nullable List<Runnable> delayed;
  private Runnable atBarrier = () -> {};
  private final NavigableMap<Long, byte[]> entries = new TreeMap<>();
  private MissedStateFetcher.Source<OrderPage.Key, OrderPage> others = OrderFile.NO_OTHER_REPLICA;

  public InstantLog(Path directory) {
    this(directory, TestFeatures::of);
  }

  public InstantLog(Path directory, Function<Journal, List<OrderFeature>> features) {
    this.features = features;
    database = OrderFile.open(directory.resolve("orders"), _ -> {});
    state = restarted();
  }

  private OrderLog open(MissedStateFetcher.Source<OrderPage.Key, OrderPage> source) {
    return new OrderLog(
        database, new WriteBehind.FlushPolicy(Duration.ofHours(1), 500, 20_000), source, features);
  }

  /** The state that a new process would read from the file. */
  public OrderLog restarted() {
    return open((member, known) -> others.fetch(member, known));
  }

  /** Writes all changes, and continues with the state of a new process. */
  public void restart() {
    state.persist().join();
    state = restarted();
  }

  /** Continues with the file as it is, and loses the changes that were only in memory. */
  public void crash() {
    state = restarted();
  }

  /** Fills this empty log from a backup. */
  public void restore(Path backup) throws IOException {
    var _ = open(new OrderBackup(backup)).install("the backup");
    state = restarted();
  }

  /** Applies the leader's entries that this log lacks, or catches up if the leader has none. */
  public void follow(InstantLog leader) {
    while (state.applied().index() < leader.state.applied().index()) {
      long next = Math.max(0, state.applied().index()) + 1;
      byte[] entry = leader.entries.get(next);
      if (entry == null) {
        catchUp(leader, MissedStateFetcher.PAGE_ROWS, Integer.MAX_VALUE);
      } else {
        var _ = state.apply(new LogPosition(1, next), entry);
      }
    }
  }

  /** Fetches the rows that this log lacks, and loses the connection after some pages. */
  public void catchUp(InstantLog leader, int pageRows, int pages) {
    AtomicInteger left = new AtomicInteger(pages);
    IOException lost = new IOException("planted");
    others =
        (_, known) -> {
          if (left.getAndDecrement() == 0) {
            throw lost;
          }
          return OrderPageCodec.decode(
              OrderPageCodec.encode(leader.state.missedAfter(known, pageRows)));
        };
    try {
      var _ = state.install("leader");
    } catch (IOException e) {
      assertThat(e).isSameAs(lost);
    }
  }

  /** The log's time and its tombstones, which no hash covers. */
  public List<Long> unhashed() {
    return List.of(state.logTimeMs(), (long) state.tombstones());
  }

  /** Changes the file behind the back of the state. */
  public void execute(String sql) {
    OrderFile.execute(database, sql);
  }

  public OrderLog state() {
    return state;
  }

  public Database database() {
    return database;
  }

  public OrderProposer proposer() {
    return new OrderProposer(state, this, new SimpleMeterRegistry());
  }

  /** The entries between two indexes, as the files of a stopped member. */
  public CheckedLogFiles.Intact files(long first, long last) {
    return new Entries(1, null, first, Math.min(last, entries.lastKey()), entries);
  }

  private record Entries(
      long currentTerm,
      @Nullable String votedFor,
      long firstIndex,
      long lastIndex,
      NavigableMap<Long, byte[]> all)
      implements CheckedLogFiles.Intact {
    @Override
    public void readTo(LogContent.EntryReceiver receiver) throws IOException {
      long index = Math.max(0, firstIndex);
      while (index <= lastIndex
          && receiver.receive(new LogPosition(1, index), all.getOrDefault(index, new byte[0]))) {
        index++;
      }
    }

    @Override
    public ReplicatedLog start(LogSettings settings, ReplicatedState state, LogListener listener) {
      throw new UnsupportedOperationException();
    }
  }

  /** Logs a command, and returns its result. */
  public Object commit(OrderLogCommand command) {
    return submit(command.encode()).join().result();
  }

  /** All commands so far. */
  public List<OrderLogCommand> commands() {
    return commands;
  }

  public void setLeads(boolean leads) {
    this.leads = leads;
    term++;
  }

  /** Commits no further entry before {@link #commitDelayed}. */
  public synchronized void delayCommits() {
    delayed = new ArrayList<>();
  }

  public synchronized void commitDelayed() {
    requireNonNull(delayed).forEach(Runnable::run);
    delayed = null;
  }

  /** Runs an action at the next barrier. */
  public void atBarrier(Runnable action) {
    atBarrier = action;
  }

  @Override
  public synchronized CompletableFuture<Applied> submit(byte[] command, long term) {
    if (!leads) {
      return CompletableFuture.failedFuture(new NotLeaderException(null));
    }

    commands.add(OrderLogCommand.decode(command));
    return CompletableFuture.supplyAsync(
        () -> apply(command), delayed == null ? Runnable::run : delayed::add);
  }

  private Applied apply(byte[] command) {
    long index = Math.max(0, state.applied().index()) + 1;
    entries.put(index, command);
    return new Applied(index, state.apply(new LogPosition(1, index), command));
  }

  @Override
  public boolean leads() {
    return leads;
  }

  @Override
  public void close() {
    database.close();
  }

  @Override
  public CompletableFuture<Applied> commitNoOp() {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<Void> barrier() {
    Runnable once = atBarrier;
    atBarrier = () -> {};
    once.run();
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void setAbleToServe(boolean able) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setDeclinesLeadership(boolean declines) {
    throw new UnsupportedOperationException();
  }

  @Override
  public GroupMembership membership() {
    throw new UnsupportedOperationException();
  }

  @Override
  public LogStatus status() {
    return new LogStatus(leads, null, term, -1, -1, Map.of());
  }

  @Override
  public GroupContact contact() {
    throw new UnsupportedOperationException();
  }
}
