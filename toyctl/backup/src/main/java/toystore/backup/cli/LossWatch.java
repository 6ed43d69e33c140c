package toystore.backup.cli;

import java.io.IOException;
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
import toystore.backup.LeftBehind;
import toystore.backup.LossProof;
import toystore.backup.Moment;
import toystore.backup.SalesStop;
import toystore.backup.place.BackupTarget;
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
 * Looks whether the store has gone back in time, stops its sales if so, and tells {@code status}
 * and the alerts.
 *
 * @param marks whether to mark in the backups what the store's restore has listed. Only who makes
 *     backups does, because the trial of a restore must leave them unchanged
 */
public record LossWatch(CommandContext context, BackupDirectory place, boolean marks) {
  /** The disk of the backups may hang. */
  private static final Duration FOR_DISK = Duration.ofSeconds(10);

  /** A disk that answers gets time for large backups. */
  private static final Duration FOR_ROWS = Duration.ofMinutes(5);

  /**
   * Moments that the store does not continue, and what it lacks of them.
   *
   * @param confirmed see {@link LossProof#confirmed}
   */
  public record Found(List<Moment> ends, List<Moment> confirmed, LossList list, LossProof proof) {}

  /** The directory of the last backups, or null. A bucket would need its key. */
  private static @Nullable String lastFolder(CommandContext context) {
    String last = BackupState.read(context.dataDirectory()).create().place();
    String usual = context.dataDirectory().toAbsolutePath().normalize() + "-backups";
    if (last == null) {
      return Files.exists(Path.of(usual)) ? usual : null;
    }
    return BackupTarget.isBucket(last) ? null : last;
  }

  /** Makes the first sales wait for {@link #afterStart}. */
  static void beforeStart(CommandContext context) {
    if (lastFolder(context) != null) {
      BackupCommand.notes(context).expectComparison();
    }
  }

  /** Ends that wait. Without a folder, sales wait only for a follower. */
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
                try (var place = new BackupDirectory(Path.of(folder), _ -> {})) {
                  answered.set(!place.all().isEmpty());
                  var _ = new LossWatch(context, place, false).warn(context.output()::warn);
                } catch (IOException | InterruptedException _) {
                  // Nothing is left to close, or the command has said that it gave up.
                }
              }
            });
    if (!comparison.join(FOR_DISK) && !(answered.get() && comparison.join(FOR_ROWS))) {
      comparison.interrupt();
      context
          .output()
          .warn(
              "the backups are slow to read; 'toyctl backup compare' shows whether they have more than the store");
    }
  }

  /** Warns of a loss, or of a failure. Returns whether all is well. */
  public boolean warn(Consumer<String> warnings) throws InterruptedException {
    try {
      LossNote noted = noted();
      if (!place.all().isEmpty()) {
        List<Moment> ends = ends();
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
      warnings.accept(
          place.shown(
              "the store was not compared with its backups: " + FailureText.reasonWithPath(e)));
      return false;
    } finally {
      notes().compared();
    }
  }

  /** Stops sales if the backups prove the loss. Returns false if that must be tried again. */
  boolean stopIfProven(Found found) throws InterruptedException {
    try {
      if (found.list().sales().concernsMoney()) {
        found.proof().stopIfProven(found.confirmed());
      }
      return true;
    } catch (IOException e) {
      context
          .output()
          .warn("sales were not stopped: " + place.shown(FailureText.reasonWithPath(e)));
      return false;
    }
  }

  private LossProof proof() {
    StoreConfig config = context.settings().load();
    return new LossProof(
        place, notes(), config, context.clients().nodes(config), context.timeout());
  }

  static SalesStop salesStop(CommandContext context) {
    StoreConfig config = context.settings().load();
    return new SalesStop(config, context.clients().nodes(config), context.timeout());
  }

  /** The moments that the store does not continue, apart from those that its restore has listed. */
  public List<Moment> ends() throws IOException, InterruptedException {
    StoreConfig config = context.settings().load();
    List<Moment> ends =
        new ArrayList<>(
            new LeftBehind(place)
                .byStore(config, context.clients().nodes(config), context.timeout()));
    List<OrderHead> heads = notes().listed();
    List<Moment> listed =
        ends.stream().filter(end -> heads.stream().anyMatch(end.head()::hasSameRows)).toList();
    mark(listed);
    ends.removeAll(listed);
    return ends;
  }

  /** Moments with nothing but listed rows and the store's own bookkeeping count as known. */
  public Found list(List<Moment> ends) throws IOException, InterruptedException {
    Set<String> known = ends.isEmpty() ? Set.of() : notes().knownRows();
    DroppedSales news = sales(ends, known);
    LossProof proof = proof();
    if (news.isEmpty()) {
      mark(ends);
      return new Found(List.of(), List.of(), new LossList(context, news), proof);
    }
    // The choice between the store and the backup needs the whole difference.
    DroppedSales all = known.isEmpty() ? news : sales(ends, Set.of());
    return new Found(ends, proof.confirmed(ends), new LossList(context, all), proof);
  }

  private DroppedSales sales(List<Moment> ends, Set<String> known)
      throws IOException, InterruptedException {
    StoreConfig config = context.settings().load();
    return ends.isEmpty()
        ? DroppedSales.NONE
        : new LeftBehind(place, notes()::stillComparing)
            .sales(ends, known, config, context.clients().nodes(config), context.timeout());
  }

  private void mark(List<Moment> known) throws IOException, InterruptedException {
    if (marks) {
      new LeftBehind(place).accept(known);
    }
  }

  private BackupNotes notes() {
    return BackupNotes.ofCreate(context.dataDirectory(), context.output()::warn);
  }

  /** The note of another place is none of this one's business. */
  @Nullable LossNote noted() {
    LossNote note = LossNote.read(context.dataDirectory());
    return note != null && List.of("", place.target().address()).contains(note.place())
        ? note
        : null;
  }

  /** Ends the stop on all hosts, and the warning here and for the same sales in other places. */
  public void accept(Found found) throws IOException, InterruptedException {
    if (!found.confirmed().isEmpty()) {
      long firstOrder = found.list().sales().firstReused(found.confirmed());
      salesStop(context).accept(firstOrder);
      context
          .output()
          .warn(
              "from now on, each write to order " + firstOrder + " or a later one needs its proof");
    }
    new LeftBehind(place).accept(found.ends());
    notes().noteKnown(found.list().sales());
    forget();
  }

  private void forget() throws IOException {
    if (noted() != null) {
      Files.deleteIfExists(LossNote.file(context.dataDirectory()));
    }
  }

  /** Saves the list and the note. Returns null if nothing is lost. */
  public @Nullable LossNote note(Found found, boolean weighed) throws IOException {
    if (found.ends().isEmpty()) {
      LossNote noted = noted();
      // Backups that are out of sight end no warning, because their disk may only be unmounted.
      if (noted != null && !hasBackupsOf(noted)) {
        return noted;
      }
      forget();
      return null;
    }
    LossNote note =
        new LossNote(place.target().address(), names(found.ends()), warning(found), weighed);
    notes().note(note);
    return note;
  }

  /** Saves the list, and says what is lost and how to go on. */
  private String warning(Found found) {
    Moment last = LossList.last(found.confirmed().isEmpty() ? found.ends() : found.confirmed());
    Path file =
        context
            .dataDirectory()
            .toAbsolutePath()
            .resolve("missing-sales-" + BackupDirectory.name(last.backup()) + ".csv");
    String lost = found.list().summary() + found.list().save(file);
    String accept = "'toyctl backup compare --accept " + placeOptions() + "'";
    if (found.confirmed().isEmpty()) {
      return "the backup "
          + last.name()
          + " ends with changes that the store lacks, and that may never have been acknowledged: "
          + lost
          + "\n  compare them with your payments, and end this warning with "
          + accept;
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "the store has gone back in time, or was replaced. It lacks what its backup has: " + lost);
    found.list().warnings().forEach(text -> lines.add(place.shown(text)));
    Instant end = found.list().sales().completeUntil(last.state().timeMs());
    String shown = TimeText.format(end, context.settings().load().zoneId());
    lines.add("sales after " + shown + " may be lost too, and are on no list");
    lines.add(
        "either return to the backup, which drops and lists what was sold since: " + wayBack(last));
    lines.add("or keep this store, and settle with those buyers: " + accept);
    lines.add("if the backup is that of a trial, move it away before you accept");
    return String.join("\n  ", lines);
  }

  private boolean hasBackupsOf(LossNote note) throws IOException {
    List<String> present = place.all().stream().map(BackupDirectory::name).toList();
    return note.moments().stream()
        .allMatch(
            name -> present.contains(name) || present.contains(name.replaceFirst("\\+\\d+$", "")));
  }

  /**
   * The backup of the present store comes first, because the restore lists what it drops from that.
   */
  private String wayBack(Moment moment) {
    StoreConfig config = context.settings().load();
    String from = Rescues.word(moment.name()) + " " + placeOptions();
    return config.nodes().stream().map(Node::host).distinct().count() > 1
        ? "make a backup, stop the store or its service on each host, move its data away, and run 'toyctl backup restore "
            + from
            + "' there"
        : "'"
            + new Rescues(config, context.dataDirectory()).saveAndRestore(placeOptions(), from)
            + "'. With systemd, stop and start the service in place of down and up";
  }

  /** The options that name the place in a command within single quotes. */
  public String placeOptions() {
    String address = place.target().address();
    return "--dir "
        + Rescues.word(address)
        + (BackupTarget.isBucket(address) ? " --credentials FILE" : "");
  }

  private static List<String> names(List<Moment> ends) {
    return ends.stream().map(Moment::name).toList();
  }
}
