package toystore.backup;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import toystore.backup.targets.BackupTarget;
import toystore.internal.stored.backup.BackupFiles;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The increments of one backup. They are numbered from 1 and never change. Each increment states
 * the restore point at which it begins. They are stored in folders of a thousand, so two directory
 * listings are enough to find the last increment.
 */
public record Increments(BackupDirectory directory, BackupFiles backup) {
  private static final String SUFFIX = ".jsonl.gz";
  private static final int PER_FOLDER = 1_000;
  private static final int PARALLEL_FETCHES = 16;

  /**
   * Signals that an increment is missing or damaged, so that no later restore point of the backup
   * can be restored. The field {@code intact} is the last restore point before the gap.
   */
  static final class GapException extends ToyctlException {
    final transient RestorePoint intact;

    GapException(BackupDirectory directory, RestorePoint intact, Throwable cause) {
      super(
          ExitCode.VERIFICATION_FAILED,
          "backups in " + directory.path(),
          cause.getMessage()
              + ". The last restore point without it is "
              + intact.name()
              + " of "
              + intact.time()
              + ", with "
              + intact.head().orders()
              + " orders; name it to do without everything later",
          directory.hint("restore " + ShellWord.quoted(intact.name())),
          cause);
      this.intact = intact;
    }
  }

  private Path folder() {
    return backup.directory().resolve("pieces");
  }

  Path file(long number) {
    return folder()
        .resolve(String.format(Locale.ROOT, "%06d/%09d%s", number / PER_FOLDER, number, SUFFIX));
  }

  /** Returns the number of the last increment, or 0 if there is none. */
  public long last() throws IOException {
    BackupTarget target = directory.target();
    for (String thousand : target.list(folder()).reversed()) {
      for (String name : target.list(folder().resolve(thousand)).reversed()) {
        if (name.matches("[0-9]{9}" + Pattern.quote(SUFFIX))) {
          return Long.parseLong(name.replace(SUFFIX, ""));
        }
      }
    }
    return 0;
  }

  /**
   * Returns the restore point of the last readable increment, or that of the full backup if no
   * increment is readable. Does not check the earlier increments.
   */
  public RestorePoint newest() throws IOException {
    return newestUpTo(last());
  }

  RestorePoint newestUpTo(long last) throws IOException {
    for (long number = last; number > 0; number--) {
      try {
        return read(number, null, IncrementFile.Sink.NONE);
      } catch (IncrementFile.UnreadableException e) {
        directory.warnings().accept(ErrorText.reason(e));
        if (directory.target().coldBackups().contains(BackupDirectory.name(backup))) {
          break;
        }
      }
    }
    return RestorePoint.of(backup);
  }

  RestorePoint read(long number, RestorePoint.@Nullable State before, IncrementFile.Sink sink)
      throws IOException {
    directory.target().fetch(file(number));
    IncrementFile.Header header = IncrementFile.read(file(number), before, sink);
    return new RestorePoint(backup, number, header.after(), header.mark());
  }

  /**
   * Iterates over the numbers from {@code first} to {@code last}, inclusive, and fetches each
   * increment before it returns its number. From a bucket, it downloads several increments in
   * parallel.
   */
  Iterator<Long> fetching(long first, long last) {
    return LongStream.rangeClosed(first, last)
        .boxed()
        .gather(Gatherers.windowFixed(PER_FOLDER))
        .map(numbers ->
            numbers.stream()
                .gather(
                    Gatherers.mapConcurrent(
                        PARALLEL_FETCHES,
                        number -> {
                          directory.target().fetch(file(number));
                          return number;
                        }))
                .toList())
        .flatMap(List::stream)
        .iterator();
  }

  /**
   * Reads and checks the increments up to number {@code last}, and stops at the first increment
   * whose time is after {@code untilMs}. Returns the restore point before that increment, or the
   * last restore point if there is no such increment.
   *
   * <p>If the clock was set back, a subsequent increment can have a time before {@code untilMs}
   * again. It is not used, because it builds on changes that were made after {@code untilMs}.
   *
   * @throws GapException if an increment is missing or damaged
   */
  RestorePoint replay(long last, long untilMs, IncrementFile.Sink sink) throws IOException {
    return replay(RestorePoint.of(backup), last, untilMs, sink);
  }

  RestorePoint replay(RestorePoint from, long last, long untilMs, IncrementFile.Sink sink)
      throws IOException {
    RestorePoint reached = from;
    try {
      for (Iterator<Long> numbers = fetching(from.increment() + 1, last); numbers.hasNext(); ) {
        RestorePoint next = read(numbers.next(), reached.state(), sink);
        if (next.state().timeMs() > untilMs) {
          break;
        }
        reached = next;
      }
    } catch (IncrementFile.UnreadableException e) {
      throw new GapException(directory, reached, e);
    }
    return reached;
  }

  /**
   * Reads and checks the increments after {@code checked}, up to number {@code last}, and returns
   * the last restore point. For the earlier increments, it only checks that their files still
   * exist.
   */
  RestorePoint checkAfter(RestorePoint checked, long last) throws IOException {
    Set<String> names = Set.of();
    for (long number = 1; number <= checked.increment(); number++) {
      Path file = file(number);
      if (number == 1 || number % PER_FOLDER == 0) {
        names = Set.copyOf(directory.target().list(requireNonNull(file.getParent())));
      }
      if (!names.contains(String.valueOf(file.getFileName()))) {
        throw new IncrementFile.UnreadableException(file, "is missing", null);
      }
    }
    return replay(
        new RestorePoint(backup, checked.increment(), checked.state(), checked.mark()),
        last,
        Long.MAX_VALUE,
        IncrementFile.Sink.NONE);
  }
}
