package toystore.sales.order.ticket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.ReentrantLock;
import toystore.internal.codec.Json;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.TicketEntry;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.ticket.DroppedTicket;
import toystore.internal.stored.ticket.TicketStep;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.LeaderTasks;
import toystore.order.log.leader.OrderProposer;

/**
 * Repeats the admissions, undos and replacements of tickets that a restore has lost. The restore
 * writes these changes to a file on each host, as one {@link DroppedTicket} for each ticket. The
 * order leader proposes them to the order log again, and then deletes its host's file.
 */
public final class TicketRepetition {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int STEPS_OF_ENTRY = 500;

  private final OrderLog log;
  private final OrderProposer proposer;
  private final Path file;
  private final Callable<Boolean> logsOriginals;
  private final ReentrantLock repeating = new ReentrantLock();
  private volatile boolean done;

  /**
   * Creates the task for the changes in {@code file}, which need not exist.
   *
   * <p>From the feature level {@link FeatureLevel#SAFE_RESCUES} on, repeating a lost replacement
   * gives the ticket the same code as the lost replacement did. Below that level, the ticket gets a
   * different new code. So the repetition normally waits for that level.
   *
   * <p>But if a request, such as an admission, depends on the lost changes, they are repeated at
   * once at any level. The request must not wait for the level, because the level cannot rise while
   * a host is down.
   *
   * @param logsOriginals returns whether the store has reached the level {@code SAFE_RESCUES}
   */
  public TicketRepetition(
      OrderLog log, OrderProposer proposer, Path file, Callable<Boolean> logsOriginals) {
    this.log = log;
    this.proposer = proposer;
    this.file = file;
    this.logsOriginals = logsOriginals;
    this.done = Files.notExists(file);
  }

  /**
   * Starts a background task of the leader that repeats the changes. The task waits for the feature
   * level {@link FeatureLevel#SAFE_RESCUES}, so that each repeated replacement gives the same code
   * as the lost one did.
   */
  public void start(LeaderTasks tasks) {
    tasks.repeat(
        () -> {
          if (log.journal().level() >= FeatureLevel.SAFE_RESCUES) {
            complete();
          }
          return false;
        },
        () -> {});
  }

  /**
   * Repeats the changes, unless that has been done already. Call it before each decision that
   * depends on the code or the admissions of a ticket.
   */
  public void complete() throws Exception {
    if (done) {
      return;
    }
    repeating.lockInterruptibly();
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      repeat(lines);
      Files.deleteIfExists(file);
      done = true;
    } catch (NoSuchFileException _) {
      // Another thread, or another replica of this host, has repeated the changes.
      done = true;
    } catch (IOException e) {
      throw new IOException("the changes of tickets in " + file + " cannot be repeated", e);
    } finally {
      repeating.unlock();
    }
  }

  private void repeat(BufferedReader lines) throws Exception {
    String head = requireNonNullElse(lines.readLine(), "");
    OrderHead restorePoint = Json.fromJson(head.getBytes(UTF_8), OrderHead.class);
    boolean withOriginals = logsOriginals.call();
    proposer.awaitEarlierEntries(TIMEOUT);
    if (!continues(restorePoint)) {
      return;
    }
    List<TicketStep> steps = new ArrayList<>();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      DroppedTicket dropped = Json.fromJson(line.getBytes(UTF_8), DroppedTicket.class);
      steps.addAll(steps(dropped, restorePoint, withOriginals));
      if (steps.size() >= STEPS_OF_ENTRY) {
        var _ = proposer.changeTickets(steps, TIMEOUT);
        steps = new ArrayList<>();
      }
    }
    if (!steps.isEmpty()) {
      var _ = proposer.changeTickets(steps, TIMEOUT);
    }
  }

  /**
   * Returns whether the store's current history continues from the restore point for which the file
   * was written. A host that has missed a later restore can still have an old file, which is about
   * different orders.
   */
  private boolean continues(OrderHead restorePoint) {
    JournalRecord restored = log.journal().record(restorePoint.records());
    return restored != null
        && restored.orders() == restorePoint.orders()
        && restored.equals(restored.after(new RunningHash(), restorePoint.recordHash()));
  }

  /**
   * Returns the steps that repeat the lost changes of one ticket. Returns no steps if the ticket
   * has changed since the restore. In that case, either an earlier leader has already repeated the
   * changes, or they would overrule a later decision of the staff.
   */
  private List<TicketStep> steps(
      DroppedTicket dropped, OrderHead restorePoint, boolean withOriginals) {
    TicketEntry first = dropped.changes().getFirst().entry();
    LoggedOrder order = log.lookup().byNumber(first.order());
    if (order == null
        || new TicketIndex(log.journal())
            .hasChanged(first.order(), first.unit(), restorePoint.records())) {
      return List.of();
    }
    OrderTickets tickets = new OrderTickets(log.journal(), order.number(), order.quantity());
    int replaced = tickets.ticket(first.unit()).replacements().size();
    List<TicketStep> steps = new ArrayList<>();
    for (DroppedTicket.Change change : dropped.changes()) {
      TicketEntry entry = change.entry();
      TicketStep.Scan scan =
          switch (entry) {
            case TicketEntry.TicketAdmitted made ->
                new TicketStep.Scan(replaced, made.at(), made.places(), false, null);
            case TicketEntry.TicketUndone made ->
                new TicketStep.Scan(replaced, made.at(), made.places(), true, null);
            case TicketEntry.TicketReplaced _ -> null;
          };
      TicketEntry.Original original = withOriginals ? change.original() : null;
      steps.add(
          new TicketStep(
              entry.key(),
              order.number(),
              order.quantity(),
              entry.unit(),
              scan,
              entry.by(),
              original));
    }
    return List.copyOf(steps);
  }
}
