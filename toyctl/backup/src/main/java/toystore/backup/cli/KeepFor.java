package toystore.backup.cli;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import toystore.toyctl.cli.context.DurationConverter;

/**
 * The value of the option {@code --keep-for}: the age at which backups are deleted.
 *
 * <p>Two kinds of value are ambiguous. In other durations, "6m" means six minutes, but here users
 * may mean six months. And zero can mean "keep nothing" or "keep for ever". A deletion cannot be
 * undone, so an ambiguous value gets the meaning that deletes less.
 *
 * @param age the age at which a backup is deleted, or zero to delete nothing
 * @param doubt a warning that tells the user how an ambiguous value was understood, or null
 */
record KeepFor(Duration age, @Nullable String doubt) {
  /**
   * The largest number with the unit "m" that is read as months. Nobody gives more than ten years
   * in months, so a larger number means minutes.
   */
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
