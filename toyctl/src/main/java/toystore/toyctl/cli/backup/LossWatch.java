package toystore.toyctl.cli.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.config.LossNote;
import toystore.config.Rescues;
import toystore.config.StoreConfig;
import toystore.protocol.api.FailureText;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.backup.BackupDirectory;
import toystore.toyctl.cluster.backup.DroppedSales;
import toystore.toyctl.cluster.backup.LeftBehind;
import toystore.toyctl.cluster.backup.Moment;
import toystore.toyctl.cluster.backup.place.BackupTarget;

/** Looks whether the store has gone back in time, and tells {@code status} and the alerts. */
public record LossWatch(CommandContext context, BackupDirectory place) {
  /** Moments that the store does not continue, and what it lacks of them. */
  record Found(List<Moment> ends, LossList list) {}

  /** Warns of a loss, or of a failure. Returns whether all is well. */
  public boolean warn(Consumer<String> warnings) throws InterruptedException {
    try {
      List<Moment> ends = ends();
      LossNote noted = noted();
      if (noted == null || !noted.moments().equals(names(ends))) {
        noted = note(list(ends));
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
          place.shown("the store was not compared with its backups: " + FailureText.reasonWithPath(e)));
      return false;
    }
  }

  List<Moment> ends() throws IOException, InterruptedException {
    StoreConfig config = context.settings();
    return new LeftBehind(place)
        .byStore(config, context.nodeClient(config), context.timeout(), BackupCommand.notes(context).listed());
  }

  /** Moments with nothing but the store's own bookkeeping are accepted, and not read again. */
  Found list(List<Moment> ends) throws IOException, InterruptedException {
    StoreConfig config = context.settings();
    DroppedSales sales =
        ends.isEmpty()
            ? DroppedSales.NONE
            : new LeftBehind(place).sales(ends, config, context.nodeClient(config), context.timeout());
    if (sales.isEmpty()) {
      new LeftBehind(place).accept(ends);
    }
    return new Found(sales.isEmpty() ? List.of() : ends, new LossList(context, sales));
  }

  /** The note of another place is none of this one's business. */
  private @Nullable LossNote noted() {
    LossNote note = LossNote.read(context.dataDirectory());
    return note != null && List.of("", place.target().address()).contains(note.place()) ? note : null;
  }

  void forget() throws IOException {
    if (noted() != null) {
      Files.deleteIfExists(LossNote.file(context.dataDirectory()));
    }
  }

  /** Saves the list and the note. Returns null if nothing is lost. */
  @Nullable LossNote note(Found found) throws IOException {
    if (found.ends().isEmpty()) {
      forget();
      return null;
    }
    Moment last = LossList.last(found.ends());
    String address = place.target().address();
    String from =
        " --dir " + Rescues.word(address) + (BackupTarget.isBucket(address) ? " --credentials FILE" : "");
    Path file = context.dataDirectory().toAbsolutePath().resolve("missing-sales-" + BackupDirectory.name(last.backup()) + ".csv");
    String sentence =
        "the store has gone back in time, or was replaced. It lacks what its backup has: "
            + found.list().summary()
            + found.list().save(file)
            + found.list().warnings().stream().map(text -> "; " + place.shown(text)).collect(Collectors.joining())
            + ". Sales after "
            + last.time()
            + " may be lost too. Either return to the backup, which drops and lists what was sold since: 'toyctl down && "
            + Rescues.moveAside(context.dataDirectory())
            + " && toyctl backup restore "
            + Rescues.word(last.name())
            + from
            + "'. Or keep this store, and settle with those buyers: 'toyctl backup compare --accept"
            + from
            + "'";
    LossNote note = new LossNote(address, names(found.ends()), sentence);
    BackupCommand.notes(context).note(note);
    return note;
  }

  private static List<String> names(List<Moment> ends) {
    return ends.stream().map(Moment::name).toList();
  }
}
