package toystore.sell.cli.setup;

import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.internal.stored.catalog.SetupChange;
import toystore.productfile.TimeText;
import toystore.protocol.api.PoolUse;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** The options for the times at which the sale of a product or pool opens and closes. */
public final class TimeOptions {
  private static final String LABEL = "TIME|now|none";

  @Option(
      names = "--opens-at",
      paramLabel = LABEL,
      description =
          "When the sale opens, such as 2030-01-31T10:00. A time without an offset is in the store's zone.")
  private @Nullable String opensAt;

  @Option(
      names = "--closes-at",
      paramLabel = LABEL,
      description = "When the sale closes. With none, a closed sale opens again.")
  private @Nullable String closesAt;

  /**
   * Parses the value of a time option into milliseconds since 1970. Returns null if the user has
   * not given the option, and {@code SetupChange.NO_TIME} for the value "none".
   */
  static @Nullable Long ms(String option, @Nullable String text, Supplier<ZoneId> zone) {
    if (text == null) {
      return null;
    }
    try {
      return text.equalsIgnoreCase("now")
          ? System.currentTimeMillis()
          : TimeText.parse(text.strip(), zone).ms();
    } catch (IllegalArgumentException e) {
      throw new ToyctlException(
          ExitCode.USAGE,
          option,
          TextTable.printable(String.valueOf(e.getMessage())),
          "toyctl pool set --help",
          e);
    }
  }

  public SetupChange setup(
      @Nullable List<PoolUse> uses,
      @Nullable Boolean queue,
      @Nullable Integer pace,
      Supplier<ZoneId> zone) {
    return new SetupChange(
        uses, ms("--opens-at", opensAt, zone), ms("--closes-at", closesAt, zone), queue, pace);
  }
}
