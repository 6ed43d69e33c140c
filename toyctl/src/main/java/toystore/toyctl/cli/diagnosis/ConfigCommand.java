package toystore.toyctl.cli.diagnosis;

import static toystore.toyctl.cli.context.SettingsCheck.USABLE_FILE;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.doctor.SettingsChecks;

/** {@code toyctl config …} */
@Command(
    name = "config",
    description = "Shows, checks and writes settings.",
    synopsisSubcommandLabel = "(show | validate | init | pack)")
public final class ConfigCommand {
  /** {@code toyctl config show} */
  @Command(
      name = "show",
      description = "Lists the settings that toyctl and new nodes use, and where they come from.")
  public static final class ShowCommand extends ToyctlCommand {
    @Option(names = "--changed", description = "List only settings that differ from the default.")
    private boolean changed;

    @Override
    public Integer call() {
      List<StoreConfig.Setting> settings =
          context.settings().explain().stream()
              .filter(setting -> !changed || !setting.source().equals("default"))
              .toList();
      output.rows(StoreConfig.Setting.class, settings, () -> table(settings).render());
      return ExitCode.OK;
    }

    private static TextTable table(List<StoreConfig.Setting> settings) {
      TextTable table = new TextTable("KEY", "VALUE", "SOURCE");
      for (StoreConfig.Setting setting : settings) {
        Object value = setting.value();
        if (value instanceof List<?> elements && !elements.isEmpty()) {
          elements.forEach(element -> table.row(setting.key(), element, setting.source()));
        } else {
          table.row(setting.key(), value, setting.source());
        }
      }
      return table;
    }
  }

  /** {@code toyctl config validate} */
  @Command(
      name = "validate",
      description = {
        "Checks the settings without starting anything.",
        "Reports invalid settings, and valid settings that work against each other."
      })
  public static final class ValidateCommand extends ToyctlCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "FILE",
        description = "A settings file. Without it, the settings that new nodes would use.")
    private @Nullable Path file;

    /** The JSON output. */
    record Validation(List<String> conflicts) {}

    @Override
    public Integer call() {
      // Invalid settings end this command with an error that names the setting.
      StoreConfig config =
          file == null
              ? context.settings().load(USABLE_FILE)
              : context.settings().warnAbout(StoreConfig.loadOnly(file));
      List<String> conflicts = SettingsChecks.conflicts(config);
      output.outcome(new Validation(conflicts), () -> "the settings are valid");
      conflicts.forEach(output::warn);
      return ExitCode.OK;
    }
  }
}
