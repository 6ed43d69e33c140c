package toystore.sell.cli.setup;

import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import toystore.productfile.TimeText;
import toystore.protocol.api.PoolUse;
import toystore.protocol.pool.SetupChange;
import toystore.toyctl.cluster.TextTable;

/** The options for the times at which the sale of a product or pool opens and closes. */
public final class TimeOptions {
  private static final String LABEL = "TIME|now|none";

  @Option(
      names = "--opens-at",
      paramLabel = LABEL,
      converter = Converter.class,
      description =
          "When the sale opens, such as 2030-01-31T10:00. A time without an offset is local.")
  private @Nullable Long opensAtMs;

  @Option(
      names = "--closes-at",
      paramLabel = LABEL,
      converter = Converter.class,
      description = "When the sale closes. With none, a closed sale opens again.")
  private @Nullable Long closesAtMs;

  /** Reads a time of the command line. */
  public static final class Converter implements CommandLine.ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      try {
        return text.equalsIgnoreCase("now")
            ? System.currentTimeMillis()
            : TimeText.parse(text.strip(), ZoneId.systemDefault()).ms();
      } catch (IllegalArgumentException e) {
        var refusal =
            new CommandLine.TypeConversionException(
                TextTable.printable(String.valueOf(e.getMessage())));
        refusal.initCause(e);
        throw refusal;
      }
    }
  }

  public SetupChange setup(
      @Nullable List<PoolUse> uses, @Nullable Boolean queue, @Nullable Integer pace) {
    return new SetupChange(uses, opensAtMs, closesAtMs, queue, pace);
  }
}
