package toystore.backup.cli;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import toystore.toyctl.cli.context.DurationConverter;

/**
 * The age at which backups are deleted. Where other durations have minutes, people mean months
 * here, and zero can mean for ever. A deletion cannot be undone, so a doubtful age deletes only
 * what both meanings would.
 *
 * @param age zero deletes nothing
 * @param doubt tells the user of this, or is null
 */
record KeepFor(Duration age, @Nullable String doubt) {
  /** Nobody counts more than ten years in months. */
  private static final int MOST_MONTHS = 120;

  static final class Converter implements ITypeConverter<KeepFor> {
    @Override
    public KeepFor convert(String text) {
      Duration age = new DurationConverter().convert(text);
      if (age.isZero()) {
        return new KeepFor(
            age,
            "--keep-for %s can mean for ever or not at all, so no backup is deleted; leave the option out to keep all, or write 1s to keep only those of --keep-at-least"
                .formatted(text));
      }
      long count = age.toMinutes();
      if (!text.endsWith("m") || count > MOST_MONTHS) {
        return new KeepFor(age, null);
      }
      Duration months = Duration.ofDays(31 * count);
      return new KeepFor(
          months,
          "--keep-for %s can mean %s minutes or %s months, so only backups older than %s days are deleted; write %ss for the minutes, or %sd for the months"
              .formatted(text, count, count, months.toDays(), age.toSeconds(), months.toDays()));
    }
  }
}
