package toystore.toyctl.cli.context;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import toystore.toyctl.cluster.process.Distribution;

/** The options that every command accepts, before or after the name of the command. */
public final class GlobalOptions {
  private static final Path DEFAULT_DATA = Distribution.defaultData();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      scope = ScopeType.INHERIT,
      description = "The data directory of the store (default: data/ in the project's directory).")
  Path data = DEFAULT_DATA;

  @Option(
      names = "--port-base",
      paramLabel = "N",
      scope = ScopeType.INHERIT,
      description =
          "The HTTP port of a node is this number plus the port offset of the node (default: the"
              + " number recorded in the data directory, or 12500).")
  @Nullable Integer portBase;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = "A file with settings that override config/toystore.yaml.")
  @Nullable Path config;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "table|wide|json|yaml|csv|semicolon",
      scope = ScopeType.INHERIT,
      description =
          "The output format (default: table). The format wide is a table with more columns."
              + " The format semicolon is CSV for a spreadsheet with a decimal comma.")
  OutputFormat output = OutputFormat.TABLE;

  @Option(
      names = {"-q", "--quiet"},
      scope = ScopeType.INHERIT,
      description = "Print only the requested data.")
  boolean quiet;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      scope = ScopeType.INHERIT,
      converter = SecondsConverter.class,
      description = "The time limit for a request, including retries (default: 10).")
  Duration timeout = Duration.ofSeconds(10);

  /**
   * Returns the options that the user gave to select a store ({@code --data}, {@code --port-base}
   * and {@code --config}), as a map from each option's name to its value.
   */
  Map<String, String> storeOptions() {
    Map<String, String> given = new LinkedHashMap<>();
    if (!data.equals(DEFAULT_DATA)) {
      given.put("--data", data.toString());
    }
    if (portBase != null) {
      given.put("--port-base", portBase.toString());
    }
    if (config != null) {
      given.put("--config", config.toString());
    }
    return given;
  }
}
