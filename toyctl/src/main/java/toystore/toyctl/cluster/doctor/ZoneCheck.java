package toystore.toyctl.cluster.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRulesProvider;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import toystore.toyctl.cluster.doctor.Finding.Result;

/**
 * Compares the JDK's rules for the store's time zone with those of the operating system. A JDK has
 * its own copy of the rules, which an update of the system does not change. After a country has
 * changed its time zone rules, an old JDK would open a sale at the wrong hour.
 */
final class ZoneCheck {
  static final Path SYSTEM_DATA = Path.of("/usr/share/zoneinfo");

  private static final Duration YEAR = Duration.ofDays(366);
  private static final Duration STEP = Duration.ofMinutes(30);

  /**
   * Matches a line of the output of {@code zdump -i}. The line contains the local date and time at
   * which a UTC offset takes effect, and then that offset. The first line has a dash instead of the
   * date, and another instead of the time.
   */
  private static final Pattern PERIOD =
      Pattern.compile("(-|\\d{4}-\\d\\d-\\d\\d)\t(-|[\\d:]+)\t([-+]\\d+).*");

  private ZoneCheck() {}

  static Finding of(ZoneId zone, Path systemData, Instant now) throws InterruptedException {
    String facts =
        "the store's zone is %s, and the JDK's zone data have version %s"
            .formatted(zone, ZoneRulesProvider.getVersions("UTC").lastKey());
    NavigableMap<Instant, ZoneOffset> system = offsets(systemData.resolve(zone.getId()), now);
    if (!system.containsKey(Instant.MIN)) {
      return new Finding(
          "time zones", Result.OK, facts + "; zdump finds no data of the system to compare");
    }
    Optional<Instant> differs =
        Stream.iterate(now, time -> time.isBefore(now.plus(YEAR)), time -> time.plus(STEP))
            .filter(
                time -> !zone.getRules().getOffset(time).equals(system.floorEntry(time).getValue()))
            .findFirst();
    return differs.isEmpty()
        ? new Finding("time zones", Result.OK, facts + "; the system's data agree for a year")
        : new Finding(
            "time zones",
            Result.WARNING,
            "%s; the system's data give other times from %s on, so update the JDK and the system's zone data, and then check the times of your sales"
                .formatted(facts, LocalDate.ofInstant(differs.get(), zone)));
  }

  /**
   * Reads the UTC offsets from a time zone file, keyed by the time at which each takes effect.
   * Returns an empty map if the file cannot be read.
   */
  private static NavigableMap<Instant, ZoneOffset> offsets(Path file, Instant now)
      throws InterruptedException {
    int year = now.atOffset(ZoneOffset.UTC).getYear();
    NavigableMap<Instant, ZoneOffset> offsets = new TreeMap<>();
    // Check that the file exists, because zdump treats a missing file as UTC instead of failing.
    for (String line : Files.exists(file) ? zdump(file, year) : List.<String>of()) {
      Matcher period = PERIOD.matcher(line);
      if (period.matches()) {
        ZoneOffset offset = ZoneOffset.of(period.group(3));
        offsets.put(beginning(period.group(1), period.group(2), offset), offset);
      }
    }
    return offsets;
  }

  private static Instant beginning(String day, String time, ZoneOffset offset) {
    return day.equals("-")
        ? Instant.MIN
        : LocalDate.parse(day)
            .atTime(LocalTime.parse(time.contains(":") ? time : time + ":00"))
            .toInstant(offset);
  }

  private static List<String> zdump(Path file, int year) throws InterruptedException {
    try {
      Process zdump =
          new ProcessBuilder("zdump", "-i", "-c", year + "," + (year + 3), file.toString())
              .redirectErrorStream(true)
              .start();
      List<String> lines = zdump.inputReader().readAllLines();
      return zdump.waitFor() == 0 ? lines : List.of();
    } catch (IOException _) {
      return List.of();
    }
  }
}
