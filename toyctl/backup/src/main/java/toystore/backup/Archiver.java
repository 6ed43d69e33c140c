package toystore.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.call.OrderCalls;
import toystore.internal.call.RefusedCallException;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.StatusClient;
import toystore.runtime.notes.BackupState;
import toystore.runtime.notes.CopyNote;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.verify.OrderFence;

/**
 * Archives the oldest orders of a running store: saves them in an archive, and then lets the store
 * drop (delete) them. The store drops orders only after the archive was synced to disk and read
 * back, and drops them in small steps. So the work can be interrupted at any time, and can be
 * repeated.
 *
 * <p>In each step, the replicas drop a batch of 1,000 orders and write that change to their H2
 * files. The steps are small because one large transaction would block all purchases. Each step has
 * only one batch because an H2 file grows sevenfold if several batches are dropped at once.
 *
 * <p>An archive is an ordinary backup, which avoids a second file format. It also keeps the catalog
 * restorable: a restore of the catalog needs a backup that contains all archived orders, and the
 * archive is such a backup.
 *
 * @param timeout the time limit of each step
 * @param progress receives a sentence about each step
 */
public record Archiver(
    StoreConfig config, Path data, NodeClient client, Duration timeout, Consumer<String> progress) {
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration MAX_REST = Duration.ofSeconds(1);
  private static final Duration PROBE_TIME = Duration.ofSeconds(3);
  private static final int ORDERS_BETWEEN_REPORTS = 100_000;

  /**
   * The outcome of creating or checking an archive.
   *
   * @param directory the archive that was verified to contain the dropped orders, or null if no
   *     archive was needed
   * @param archived the total number of orders that the store has dropped
   * @param dropped the number of orders that this command has dropped
   * @param kept why the store keeps more orders than the command asked for, or null
   */
  public record Result(
      @Nullable String directory, long archived, long dropped, @Nullable String kept) {}

  private record Answer<A>(Node leader, A value) {}

  /**
   * Archives all orders except the newest {@code keep}. Stops earlier at the first order that the
   * store still needs, for example because it has a valid ticket.
   *
   * @param keep the number of orders that stay in the store, at least 1
   */
  public Result create(BackupDirectory directory, long keep)
      throws IOException, InterruptedException {
    OrderFence fence = fence();
    long first = client.archived(fence.leader(), timeout).count();
    ArchivedOrders.Needed needed = firstNeeded(fence.leader(), first, fence.orders() - keep);
    long end = needed == null ? fence.orders() - keep : needed.order();
    String kept = needed == null ? null : needed.reason();
    if (end <= first) {
      return new Result(null, first, 0, kept);
    }
    requireSpace();
    awaitCopies(end);
    BackupFiles archive =
        new BackupCreator(config, client, timeout, BackupCreator.ORDERS_PER_FILE, progress)
            .create(directory, directory, config, Long.MAX_VALUE);
    progress.accept("reading the archive back");
    Map<Long, String> steps = new LinkedHashMap<>();
    long _ =
        verifyContinuity(
            archive,
            order -> {
              long next = order.number() + 1;
              if (next == end
                  || (next > first && next < end && next % ArchivedOrders.MAX_DROPPED == 0)) {
                steps.put(next, order.hash());
              }
            });
    // Check the space again, because the new archive may have been written to the disk of a
    // replica.
    requireSpace();
    Node leader = fence.leader();
    for (Map.Entry<Long, String> step : steps.entrySet()) {
      long begunNanos = System.nanoTime();
      leader =
          ask(
                  leader,
                  OrderCalls.DROP_ARCHIVED.with(
                      new OrderCalls.ArchiveEnd(step.getKey(), step.getValue())))
              .leader();
      // Pause for as long as the step took, up to MAX_REST, so that purchases get the processors
      // and the disks for at least half of the time.
      Deadline.in(MAX_REST).pause(Duration.ofNanos(System.nanoTime() - begunNanos));
      if (step.getKey() % ORDERS_BETWEEN_REPORTS == 0) {
        progress.accept("dropped " + (step.getKey() - first) + " of " + (end - first) + " orders");
      }
    }
    return new Result(archive.directory().toString(), end, end - first, kept);
  }

  private ArchivedOrders.@Nullable Needed firstNeeded(Node lastLeader, long first, long end)
      throws IOException, InterruptedException {
    Node leader = lastLeader;
    for (long from = first; from < end; from += ArchivedOrders.MAX_DROPPED) {
      var answer =
          ask(leader, OrderCalls.FIRST_NEEDED.with(new OrderCalls.ArchiveRange(from, end)));
      ArchivedOrders.Needed[] found = answer.value();
      if (found.length > 0) {
        return found[0];
      }
      leader = answer.leader();
    }
    return null;
  }

  /**
   * Waits until every continuous backup has copied at least this many orders, and fails at the time
   * limit. A continuous backup cannot copy an order after the store has dropped it.
   */
  private void awaitCopies(long orders) throws InterruptedException {
    StatusClient hosts = new StatusClient(config);
    Deadline deadline = Deadline.in(timeout);
    while (true) {
      List<BackupState> states = new ArrayList<>(List.of(BackupState.read(data)));
      ParallelTasks.forEach(config.nodes(Role.ORDER), node -> hosts.backups(node, PROBE_TIME))
          .values()
          .forEach(answer -> answer.ifPresent(states::add));
      Optional<CopyNote> behind =
          BackupState.copies(states, System.currentTimeMillis()).stream()
              .filter(copy -> copy.orders() < orders)
              .findFirst();
      if (behind.isEmpty()) {
        return;
      }
      if (deadline.passed()) {
        throw new ToyctlException(
            ExitCode.FAILED,
            "nothing was archived",
            "the copy in "
                + behind.get().place()
                + " has only "
                + behind.get().orders()
                + " orders; "
                + behind.get().advice(),
            "toyctl status");
      }
      deadline.pause(PAUSE);
    }
  }

  private void requireSpace() throws InterruptedException {
    ArchiveSpace.require(client.probeAll(config.nodes(Role.ORDER), PROBE_TIME));
  }

  /**
   * Verifies that the store's newest archive in the directory contains all orders that the store
   * has dropped.
   */
  public Result check(BackupDirectory directory) throws IOException, InterruptedException {
    List<BackupFiles> all = directory.all();
    if (!all.isEmpty()) {
      BackupFiles newest =
          new StoreHistory(client, timeout)
              .own(all.stream().map(RestorePoint::of).toList(), List.of(fence().leader()))
              .getLast()
              .backup();
      return new Result(newest.directory().toString(), verifyContinuity(newest, _ -> {}), 0, null);
    }
    long archived = client.archived(fence().leader(), timeout).count();
    if (archived > 0) {
      throw new ToyctlException(
          ExitCode.VERIFICATION_FAILED,
          "archive " + directory.path(),
          "the store has dropped " + archived + " orders, but this directory has no archive",
          "toyctl archive check --archive OTHER_DIRECTORY");
    }
    return new Result(null, 0, 0, null);
  }

  private OrderFence fence() throws InterruptedException {
    return OrderFence.append(config, client, timeout, Deadline.in(timeout));
  }

  /**
   * Verifies that the archive and the store together contain every order, and returns the number of
   * orders that the store has dropped.
   */
  private long verifyContinuity(BackupFiles archive, Consumer<LoggedOrder> onOrder)
      throws IOException, InterruptedException {
    Node leader = fence().leader();
    ArchivedOrders archived = client.archived(leader, timeout);
    List<LoggedOrder> firstKept = client.log(leader, archived.count() - 1, 1, timeout);
    ArchiveContinuity.require(archive, archived, firstKept, onOrder);
    return archived.count();
  }

  /** Sends a request to the leader, and retries until the time limit. */
  private <A> Answer<A> ask(Node lastLeader, CallRequest<?, A> request)
      throws InterruptedException {
    Deadline deadline = Deadline.in(timeout);
    Node leader = lastLeader;
    while (true) {
      String reason;
      try {
        return new Answer<>(leader, client.ask(leader, request, timeout));
      } catch (RefusedCallException e) {
        reason = e.problem().message();
        if (e.status() != 421 && e.status() != 503) {
          throw notDropped(ExitCode.FAILED, reason);
        }
      } catch (IOException e) {
        reason = leader.name() + " does not answer: " + ErrorText.reason(e);
      }
      if (deadline.passed()) {
        throw notDropped(ExitCode.TIMED_OUT, reason);
      }
      deadline.pause(PAUSE);
      leader = fence().leader();
    }
  }

  private static ToyctlException notDropped(int exitCode, String reason) {
    return new ToyctlException(
        exitCode,
        "the store has not dropped all archived orders",
        reason + "; you can repeat the command",
        "toyctl status");
  }
}
