package toystore.backup.cli;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupSettings;
import toystore.backup.RestorePointChoice;
import toystore.productfile.TimeText;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.HostZone;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** The arguments that select a restore point: its name, and the option {@code --at}. */
final class RestorePointOption {
  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "The name or path of a backup, or BACKUP+N for a backup with its first N"
              + " increments (default: the newest restore point, if it contains all others).")
  private @Nullable String name;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = TimeForm.class,
      description =
          "Take the store as it was at this time, such as 2030-01-31T10:00:05, with all of that"
              + " second; with NAME, from that backup. A time without an offset is in the store's zone.")
  private @Nullable String at;

  private long untilMs = Long.MAX_VALUE;

  /**
   * Rejects a malformed time before the backups are read. The text is parsed only later, because
   * the store's time zone may have to be read from a backup.
   */
  static final class TimeForm implements CommandLine.ITypeConverter<String> {
    @Override
    public String convert(String text) {
      if (!text.strip().matches("(?i)now|[0-9]{4}-[0-9]{2}-[0-9]{2}.+:.*")) {
        throw new CommandLine.TypeConversionException(
            "'" + TextTable.printable(text) + "' is not a time such as 2030-01-31T10:00:05");
      }
      return text.strip();
    }
  }

  boolean isNewest() {
    return name == null && at == null;
  }

  /**
   * Returns the last millisecond whose changes the user wants to keep, or an empty value without
   * {@code --at}. Call {@link #choose} first.
   */
  OptionalLong untilMs() {
    return at == null ? OptionalLong.empty() : OptionalLong.of(untilMs);
  }

  RestorePointChoice.Chosen choose(
      CommandContext context, BackupDirectory directory, RestorePointChoice.Candidates candidates)
      throws IOException, InterruptedException {
    if (at == null) {
      return new RestorePointChoice(directory).choose(name, null, candidates);
    }
    untilMs =
        at.equalsIgnoreCase("now") ? System.currentTimeMillis() : endOf(at, context, directory);
    return new RestorePointChoice(directory).choose(name, untilMs, candidates);
  }

  private static long endOf(String text, CommandContext context, BackupDirectory directory)
      throws IOException {
    ZoneId zone =
        text.matches(".*:[0-9.]*") && !text.matches(".*:.*[-+].*")
            ? HostZone.forTypedTime(BackupSettings.zone(directory, context.configFile()))
            : ZoneOffset.UTC;
    TimeText time;
    try {
      time = TimeText.parse(text, () -> zone);
    } catch (IllegalArgumentException e) {
      throw refusal(TextTable.printable(ErrorText.reason(e)));
    }
    String meant = TimeText.format(time.ms(), zone);
    // Reject a time in the future. The user has more likely used the wrong time zone than asked for
    // the newest restore point.
    if (time.ms() > System.currentTimeMillis()) {
      throw refusal(meant + " is in the future; leave the option out for the newest restore point");
    }
    Instant instant = Instant.ofEpochMilli(time.ms());
    if (time.isLocal()
        && !zone.getRules()
            .getOffset(instant)
            .equals(ZoneId.systemDefault().getRules().getOffset(instant))) {
      context
          .output()
          .warn(
              "--at is "
                  + meant
                  + " in the store's zone, "
                  + zone
                  + "; add an offset if you mean another time");
    }
    // A time in whole seconds includes all of that second. Web pages and lists truncate times to
    // seconds, so an order that they show at 10:00:05 can be as late as 10:00:05.999.
    return time.ms() + (text.matches("[^:]*:[0-9]{2}:[0-9]{2}([^.].*)?") ? 999 : 0);
  }

  private static ToyctlException refusal(String why) {
    return new ToyctlException(ExitCode.USAGE, "--at", why, "toyctl backup restore --help");
  }
}
