package toystore.toyctl.cli.diagnosis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.NamedNodes;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.NodeLog;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.logs.LogLine;
import toystore.toyctl.cluster.process.NodePorts;

/** {@code toyctl logs} */
@Command(
    name = "logs",
    description = "Prints the logs of nodes of this host. Several logs are merged by time.")
public final class LogsCommand extends ToyctlCommand {
  @Mixin private final LogSelection selection = new LogSelection();

  @Parameters(
      arity = "0..*",
      paramLabel = "NODE",
      completionCandidates = NodeNameCandidates.WithSupervisor.class,
      description =
          "Names of nodes, such as order-3, or supervisor (default: all nodes that have a log here).")
  private List<String> nodes = List.of();

  @Option(
      names = "--grep",
      paramLabel = "PATTERN",
      description = "Print only lines that match this regular expression.")
  private @Nullable Pattern pattern;

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<String> names = nodes.isEmpty() ? allWithLog() : List.copyOf(new LinkedHashSet<>(nodes));
    List<String> listed = names.stream().filter(name -> !name.equals(RunFiles.SUPERVISOR)).toList();
    List<Node> _ = NamedNodes.local(context, context.settings().load(), listed);
    if (!selection.follows()) {
      names.forEach(this::requireLog);
    }
    selection.print(
        context,
        names,
        nodes.isEmpty(),
        LogLine.class,
        line -> pattern == null || pattern.matcher(line.text()).find() ? line : null,
        line ->
            names.size() == 1
                ? line.text()
                : LogSelection.column(line.node(), names) + "  " + line.text());
    return ExitCode.OK;
  }

  private List<String> allWithLog() {
    Path data = context.dataDirectory();
    List<String> names =
        context.settings().load().nodes().stream()
            .filter(node -> selection.follows() || Files.exists(NodeLog.path(data, node.name())))
            .filter(NodePorts::isLocal)
            .map(Node::name)
            .toList();
    if (names.isEmpty()) {
      throw new ToyctlException(
          ExitCode.FAILED, "logs", "no node has a log in " + NodeLog.directory(data), "toyctl up");
    }
    return names;
  }

  private void requireLog(String name) {
    Path log = NodeLog.path(context.dataDirectory(), name);
    if (!Files.exists(log)) {
      throw new ToyctlException(
          ExitCode.FAILED,
          name,
          "there is no log " + log + "; it has not run here, or its log was deleted",
          "toyctl status");
    }
  }
}
