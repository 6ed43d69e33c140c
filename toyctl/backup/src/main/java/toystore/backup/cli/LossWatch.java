package toystore.backup.cli;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupNotes;
import toystore.backup.DroppedSales;
import toystore.backup.LossFinder;
import toystore.backup.LossProof;
import toystore.backup.RestorePoint;
import toystore.backup.SalesStop;
import toystore.backup.targets.BackupTarget;
import toystore.internal.message.OrderHead;
import toystore.internal.text.FailureText;
import toystore.productfile.TimeText;
import toystore.runtime.notes.BackupState;
import toystore.runtime.notes.LossNote;
import toystore.runtime.notes.Rescues;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Detects a rollback by comparing a running store with its backups. If the backups have sales that
 * the store lacks, it saves a warning for {@code toyctl status} and the alerts. If they prove the
 * loss, it also stops the store's sales.
 *
 * <p>A restore drops later sales on purpose, and lists them for the operator. Such a loss is
 * <i>known</i>, and causes no warning.
 *
 * @param marks whether to record a known loss in the backups that contain the lost sales, by adding
 *     a marker file to each. It is true only in the commands that create backups. Other commands
 *     may run for a trial (a restored copy beside the real store), which must leave the real
 *     store's backups unchanged
 */
public record LossWatch(CommandContext context, BackupDirectory directory, boolean marks) {
  /**
   * How long the start of a store waits for the backups to be listed. The wait is short, because
   * their disk may hang.
   */
  private static final Duration LISTING_TIMEOUT = Duration.ofSeconds(10);

  /**
   * How much longer the start waits for the comparison once the backups were listed. Large backups
   * take long to read.
   */
  private static final Duration COMPARISON_TIMEOUT = Duration.ofMinutes(5);

  private static final String NOT_COMPARED = "the store was not compared with its backups: ";

  /**
   * The result of a comparison.
   *
   * @param ends the restore points that have data which the store lacks
   * @param confirmed those of {@code ends} whose missing data is known to have been committed; see
   *     {@link LossProof#confirmed}
   * @param list the sales that the store lacks
   */
  public record Found(
      List<RestorePoint> ends, List<RestorePoint> confirmed, LossList list, LossProof proof) {}

  /**
   * Returns the directory that contains this host's last backup. If the host has recorded no
   * backup, returns the default directory of backups, or null if that does not exist. Also returns
   * null if the last backup is in a bucket, because the command that starts the store has no
   * credentials for the bucket.
   */
  private static @Nullable String lastFolder(CommandContext context) {
    String last = BackupState.read(context.dataDirectory()).create().target();
    String usual = context.dataDirectory().toAbsolutePath().normalize() + "-backups";
    if (last == null) {
      return Files.exists(Path.of(usual)) ? usual : null;
    }
    return BackupTarget.isBucket(last) ? null : last;
  }

  /**
   * Makes the store that is about to start delay its first sales until {@link #afterStart} has
   * compared it with the backups.
   */
  static void beforeStart(CommandContext context) {
    if (lastFolder(context) != null) {
      BackupCommand.notes(context).expectComparison();
    }
  }

  /**
   * Ends the delay of sales that {@link #beforeStart} began. Does nothing if there is no directory
   * of backups, because {@code beforeStart} then began no delay. If sales are delayed nevertheless,
   * a continuous backup has requested that delay, and will end it itself.
   */
  static void endStart(CommandContext context) {
    if (lastFolder(context) != null) {
      BackupCommand.notes(context).compared();
    }
  }

  /** Compares a store that has just started with its last backups. */
  static void afterStart(CommandContext context) throws InterruptedException {
    String folder = lastFolder(context);
    AtomicBoolean answered = new AtomicBoolean();
    Thread comparison =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              if (folder != null && Files.isReadable(Path.of(folder))) {
                try (var directory = new BackupDirectory(Path.of(folder), _ -> {})) {
                  answered.set(!directory.all().isEmpty());
                  var _ = new LossWatch(context, directory, false).warn(context.output()::warn);
                } catch (ClosedByInterruptException | InterruptedException _) {
                  // The thread that waits below has timed out and interrupted this thread. It
                  // prints the warning itself.
                } catch (IOException e) {
                  context.output().warn(NOT_COMPARED + FailureText.reasonWithPath(e));
                }
              }
            });
    if (!comparison.join(LISTING_TIMEOUT)
        && !(answered.get() && comparison.join(COMPARISON_TIMEOUT))) {
      comparison.interrupt();
      context
          .output()
          .warn(
              "the backups are slow to read; 'toyctl backup compare' shows whether they have more than the store");
    }
  }

  /**
   * Compares the store with the backups, and stops its sales if they prove a loss. Warns if sales
   * are missing, or if the comparison fails. Returns true if the comparison succeeded and found no
   * loss.
   */
  public boolean warn(Consumer<String> warnings) throws InterruptedException {
    try {
      LossNote noted = noted();
      if (!directory.all().isEmpty()) {
        List<RestorePoint> ends = ends();
        if (noted == null || !noted.weighed() || !noted.moments().equals(names(ends))) {
          Found found = list(ends);
          noted = note(found, stopIfProven(found));
        }
      }
      if (noted != null) {
        warnings.accept(noted.sentence());
      }
      return noted == null;
    } catch (IOException | ToyctlException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      warnings.accept(directory.shown(NOT_COMPARED + FailureText.reasonWithPath(e)));
      return false;
    } finally {
      notes().compared();
    }
  }

  /**
   * Stops the store's sales if the backups prove the loss. Returns false if this step failed and
   * must be retried.
   */
  boolean stopIfProven(Found found) throws InterruptedException {
    try {
      if (found.list().sales().concernsMoney()) {
        found.proof().stopIfProven(found.confirmed());
      }
      return true;
    } catch (IOException e) {
      context
          .output()
          .warn("sales were not stopped: " + directory.shown(FailureText.reasonWithPath(e)));
      return false;
    }
  }

  private LossProof proof() {
    StoreConfig config = context.settings().load();
    return new LossProof(
        directory, notes(), config, context.clients().nodes(config), context.timeout());
  }

  static SalesStop salesStop(CommandContext context) {
    StoreConfig config = context.settings().load();
    return new SalesStop(config, context.clients().nodes(config), context.timeout());
  }

  /**
   * Returns the last restore point of each backup that has data which the store lacks. Leaves out
   * the restore points whose loss is known, because the store's own restore listed it or an
   * operator accepted it.
   */
  public List<RestorePoint> ends() throws IOException, InterruptedException {
    StoreConfig config = context.settings().load();
    List<RestorePoint> ends =
        new ArrayList<>(
            new LossFinder(directory)
                .byStore(config, context.clients().nodes(config), context.timeout()));
    List<OrderHead> heads = notes().listed();
    List<RestorePoint> listed =
        ends.stream().filter(end -> heads.stream().anyMatch(end.head()::hasSameRows)).toList();
    mark(listed);
    ends.removeAll(listed);
    return ends;
  }

  /**
   * Lists the sales that these restore points have and the store lacks. The result is empty if each
   * missing order or journal record was already listed for the operator, or is only an internal
   * record of the store. The loss of these restore points then counts as known.
   */
  public Found list(List<RestorePoint> ends) throws IOException, InterruptedException {
    Set<String> known = ends.isEmpty() ? Set.of() : notes().knownRows();
    DroppedSales unlisted = sales(ends, known);
    LossProof proof = proof();
    if (unlisted.isEmpty()) {
      mark(ends);
      return new Found(List.of(), List.of(), new LossList(context, unlisted), proof);
    }
    // Include the sales that were listed before. To choose between the store and the backup, the
    // operator needs to see the whole difference.
    DroppedSales all = known.isEmpty() ? unlisted : sales(ends, Set.of());
    return new Found(ends, proof.confirmed(ends), new LossList(context, all), proof);
  }

  private DroppedSales sales(List<RestorePoint> ends, Set<String> known)
      throws IOException, InterruptedException {
    StoreConfig config = context.settings().load();
    return ends.isEmpty()
        ? DroppedSales.NONE
        : new LossFinder(directory, notes()::stillComparing)
            .sales(ends, known, config, context.clients().nodes(config), context.timeout());
  }

  private void mark(List<RestorePoint> known) throws IOException, InterruptedException {
    if (marks) {
      new LossFinder(directory).accept(known);
    }
  }

  private BackupNotes notes() {
    return BackupNotes.ofCreate(context.dataDirectory(), context.output()::warn);
  }

  /**
   * Returns the saved warning about lost sales. Returns null if there is none, or if it concerns
   * the backups of another target.
   */
  @Nullable LossNote noted() {
    LossNote note = LossNote.read(context.dataDirectory());
    return note != null && List.of("", directory.target().address()).contains(note.place())
        ? note
        : null;
  }

  /**
   * Accepts the loss. The store resumes its sales on all hosts, and this host's warning ends. The
   * lost sales are recorded as known, so backups in other targets cause no warning about the same
   * sales.
   */
  public void accept(Found found) throws IOException, InterruptedException {
    if (!found.confirmed().isEmpty()) {
      long firstOrder = found.list().sales().firstReused(found.confirmed());
      salesStop(context).accept(firstOrder);
      context
          .output()
          .warn(
              "from now on, each write to order " + firstOrder + " or a later one needs its proof");
    }
    new LossFinder(directory).accept(found.ends());
    notes().noteKnown(found.list().sales());
    forget();
  }

  private void forget() throws IOException {
    if (noted() != null) {
      Files.deleteIfExists(LossNote.file(context.dataDirectory()));
    }
  }

  /**
   * Saves the list of lost sales and the warning about them, and returns the warning. Returns null
   * if nothing is lost.
   *
   * @param weighed whether the caller has already decided if the store must stop selling because of
   *     this loss. If false, the next comparison tries again to make that decision
   */
  public @Nullable LossNote note(Found found, boolean weighed) throws IOException {
    if (found.ends().isEmpty()) {
      LossNote noted = noted();
      // Keep an earlier warning if its backups have disappeared, because their disk may only be
      // unmounted.
      if (noted != null && !hasBackupsOf(noted)) {
        return noted;
      }
      forget();
      return null;
    }
    LossNote note =
        new LossNote(directory.target().address(), names(found.ends()), warning(found), weighed);
    notes().note(note);
    return note;
  }

  /**
   * Saves the list of lost sales. Returns the text of the warning, which says what is lost and what
   * the operator can do.
   */
  private String warning(Found found) {
    RestorePoint last =
        LossList.last(found.confirmed().isEmpty() ? found.ends() : found.confirmed());
    Path file =
        context
            .dataDirectory()
            .toAbsolutePath()
            .resolve("missing-sales-" + BackupDirectory.name(last.backup()) + ".csv");
    String lost = found.list().summary() + found.list().save(file);
    String accept = "'toyctl backup compare --accept " + targetOptions() + "'";
    if (found.confirmed().isEmpty()) {
      return "the backup "
          + last.name()
          + " ends with changes that the store lacks, and that may never have been acknowledged: "
          + lost
          + "\n  compare them with your payments, and end this warning with "
          + accept;
    }
    List<String> lines = new ArrayList<>();
    lines.add("the store was rolled back or replaced. It lacks what its backup has: " + lost);
    found.list().warnings().forEach(text -> lines.add(directory.shown(text)));
    Instant end = found.list().sales().completeUntil(last.state().timeMs());
    String shown = TimeText.format(end, context.settings().load().zoneId());
    lines.add("sales after " + shown + " may be lost too, and are on no list");
    lines.add(
        "either return to the backup, which drops and lists what was sold since: "
            + restoreInstructions(last));
    lines.add("or keep this store, and settle with those buyers: " + accept);
    lines.add("if the backup is that of a trial, move it away before you accept");
    return String.join("\n  ", lines);
  }

  private boolean hasBackupsOf(LossNote note) throws IOException {
    List<String> present = directory.all().stream().map(BackupDirectory::name).toList();
    return note.moments().stream()
        .allMatch(
            name -> present.contains(name) || present.contains(name.replaceFirst("\\+\\d+$", "")));
  }

  /**
   * Returns the instructions for returning the store to a restore point. They begin with a backup
   * of the present store. The restore needs that backup to list the sales that it drops.
   */
  private String restoreInstructions(RestorePoint restorePoint) {
    StoreConfig config = context.settings().load();
    String from = Rescues.shellEscape(restorePoint.name()) + " " + targetOptions();
    return config.nodes().stream().map(Node::host).distinct().count() > 1
        ? "make a backup, stop the store or its service on each host, move its data away, and run 'toyctl backup restore "
            + from
            + "' there"
        : "'"
            + new Rescues(config, context.dataDirectory()).saveAndRestore(targetOptions(), from)
            + "'. With systemd, stop and start the service in place of down and up";
  }

  /**
   * Returns the options that select this target, for a suggested command that a message prints
   * within single quotes.
   */
  public String targetOptions() {
    String address = directory.target().address();
    return "--dir "
        + Rescues.shellEscape(address)
        + (BackupTarget.isBucket(address) ? " --credentials FILE" : "");
  }

  private static List<String> names(List<RestorePoint> ends) {
    return ends.stream().map(RestorePoint::name).toList();
  }
}
