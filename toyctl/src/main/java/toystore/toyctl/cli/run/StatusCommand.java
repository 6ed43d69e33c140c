package toystore.toyctl.cli.run;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_DIRECTORY;

import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WatchOption;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cluster.process.EarlierBuild;
import toystore.toyctl.cluster.status.MonitoringService;
import toystore.toyctl.cluster.status.StatusReader;
import toystore.toyctl.cluster.status.StatusReport;

/** {@code toyctl status} */
@Command(
    name = "status",
    description =
        "Says whether people can buy, also in the exit code, and shows the state of every node.")
public final class StatusCommand extends ToyctlCommand {
  @Mixin private final WatchOption watch = new WatchOption();

  @Override
  public Integer call() throws Exception {
    return watch.repeat(context, this::show);
  }

  private int show() throws InterruptedException {
    StoreConfig config = context.settings().load(OWN_DIRECTORY);
    List<MonitoringService> monitoring =
        AddOn.installed().stream()
            .flatMap(addOn -> addOn.runningMonitoring(context).stream())
            .toList();
    List<String> builds = EarlierBuild.warnings(context.distribution(), context.dataDirectory());
    StatusReport report =
        new StatusReader(config, context.dataDirectory()).inspect(builds, monitoring).report();
    output.diagnosis(
        report,
        () ->
            report.cluster().verdict().sentence()
                + "\n\n"
                + report.table(output.isWide()).render()
                + "\n\n"
                + report.healthInWords()
                + (report.leader() == null
                    ? ""
                    : "; " + report.leader() + " leads in term " + report.term())
                + (report.catalogLeader() == null
                    ? ""
                    : "; " + report.catalogLeader() + " leads the catalog")
                + (report.supervisor() == null ? "" : "; supervised, pid " + report.supervisor())
                + report.busyNodes()
                + report.rehearsalLines()
                + report.reasons()
                + report.delayedTransfers()
                + report.wrongClocks()
                + report.backupLines()
                + report.warnings().stream().map(line -> "\n" + line).collect(Collectors.joining())
                + report.observers());
    return report.health().exitCode();
  }
}
