package toystore.toyctl.cli.backup;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.toyctl.cli.terms.TimeOptions;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.backup.BackupDirectory;
import toystore.toyctl.cluster.backup.MomentChoice;

/** The arguments that select a moment of the backups. */
final class MomentOption {
  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "The name or path of a backup, or BACKUP+N for a backup with its first N pieces (default: the"
              + " newest moment, if it contains all others).")
  private @Nullable String name;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = PastTime.class,
      description =
          "Take the last moment up to this time, such as 2030-01-31T10:00:05; with NAME, among the"
              + " moments of that backup. A time without an offset is local.")
  private @Nullable Long atMs;

  /** A time in the future is more likely in the wrong zone than a wish for the newest moment. */
  static final class PastTime implements CommandLine.ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      if (!text.strip().matches("(?i)now|[0-9]{4}-[0-9]{2}-[0-9]{2}.+:.*")) {
        throw new CommandLine.TypeConversionException(
            "'" + TextTable.printable(text) + "' is not a time such as 2030-01-31T10:00:05");
      }
      long ms = new TimeOptions.Converter().convert(text);
      if (ms > System.currentTimeMillis()) {
        throw new CommandLine.TypeConversionException(
            Instant.ofEpochMilli(ms)
                + " is in the future; leave the option out for the newest moment");
      }
      return ms;
    }
  }

  boolean isNewest() {
    return name == null && atMs == null;
  }

  MomentChoice.Chosen choose(BackupDirectory place, MomentChoice.Candidates candidates)
      throws InterruptedException {
    return new MomentChoice(place).choose(name, atMs, candidates);
  }
}
