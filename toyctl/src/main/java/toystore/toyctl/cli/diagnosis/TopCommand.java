package toystore.toyctl.cli.diagnosis;

import static toystore.toyctl.cli.context.SettingsCheck.CERTIFICATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.QuitKey;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.status.StatusReader;
import toystore.toyctl.cluster.status.StatusReport;

/** {@code toyctl top} */
@Command(
    name = "top",
    description = {
      "Shows what the nodes do now: orders per second, CPU time and memory.",
      "On a terminal, the values are updated every second until you press q. Otherwise the"
          + " command prints one measurement of a second."
    })
public final class TopCommand extends ToyctlCommand {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /**
   * One reading of a node's counters: the total CPU time of its process and its number of orders,
   * taken at {@code nanos} on the clock of {@link System#nanoTime}.
   */
  private record Sample(long nanos, @Nullable Duration cpu, @Nullable Long orders) {}

  /**
   * The load of one node. The CPU and memory values are null if the node does not run on this host.
   * The order rate is null if the node does not store orders. If several nodes share a process, its
   * CPU and memory are shown for only one of them.
   *
   * @param cpuPercent the CPU usage, where 100 means one fully busy core
   */
  record Load(
      String node,
      @Nullable String role,
      StatusReport.State state,
      @Nullable Long cpuPercent,
      @Nullable Long memoryMb,
      @Nullable Long ordersPerSecond,
      @Nullable Long lag) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    StoreConfig config = context.settings().load(CERTIFICATE);
    StatusReader reader = new StatusReader(config, context.dataDirectory());
    Map<String, Sample> before = new HashMap<>();
    QuitKey quit = new QuitKey(output);
    var _ = measure(reader.read(), before);
    do {
      output.endProgress();
      if (quit.pressedWithin(INTERVAL)) {
        break;
      }
      StatusReport report = reader.read();
      List<Load> loads = measure(report, before);
      output.beginScreen();
      output.data(loads, () -> text(report, loads));
    } while (output.isTerminal() && output.hasReader());
    return ExitCode.OK;
  }

  private List<Load> measure(StatusReport report, Map<String, Sample> samples) {
    Set<ProcessHandle> shown = new HashSet<>();
    return report.nodes().stream().map(view -> load(view, samples, shown)).toList();
  }

  private Load load(
      StatusReport.NodeView view, Map<String, Sample> samples, Set<ProcessHandle> shown) {
    // Find the process through this host's run files, not through the pid that the node reports. If
    // the node runs on another host, its pid could match an unrelated process here.
    ProcessHandle process =
        new RunFiles(context.dataDirectory()).process(view.node()).filter(shown::add).orElse(null);
    Sample now =
        new Sample(
            System.nanoTime(),
            process == null ? null : process.info().totalCpuDuration().orElse(null),
            view.orders());
    Sample before = samples.put(view.node(), now);
    Long cpu = null;
    Long orders = null;
    if (before != null) {
      double seconds = (now.nanos() - before.nanos()) / 1e9;
      if (now.cpu() != null && before.cpu() != null) {
        cpu = Math.max(0, Math.round(now.cpu().minus(before.cpu()).toMillis() / seconds / 10));
      }
      if (now.orders() != null && before.orders() != null) {
        orders = Math.max(0, Math.round((now.orders() - before.orders()) / seconds));
      }
    }
    return new Load(
        view.node(), view.role(), view.state(), cpu, memoryMb(process), orders, view.lag());
  }

  /**
   * Returns the resident memory of a process in MiB, or null if the operating system does not
   * report it.
   */
  private static @Nullable Long memoryMb(@Nullable ProcessHandle process) {
    if (process == null) {
      return null;
    }
    try {
      return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / 1_024)
          .findFirst()
          .orElse(null);
    } catch (IOException _) {
      // The process has ended, or this is not Linux.
      return null;
    }
  }

  private static String text(StatusReport report, List<Load> loads) {
    long orders =
        loads.stream()
            .map(Load::ordersPerSecond)
            .filter(Objects::nonNull)
            .mapToLong(Long::longValue)
            .max()
            .orElse(0);
    TextTable table =
        new TextTable("NODE", "ROLE", "STATE", "CPU %", "MEMORY MB", "ORDERS/S", "LAG");
    for (Load load : loads) {
      table.row(
          load.node(),
          load.role(),
          load.state(),
          load.cpuPercent(),
          load.memoryMb(),
          load.ordersPerSecond(),
          load.lag());
    }
    return report.cluster().verdict().sentence()
        + "\n"
        + report.healthInWords()
        + ", "
        + orders
        + " orders per second\n\n"
        + table.render();
  }
}
