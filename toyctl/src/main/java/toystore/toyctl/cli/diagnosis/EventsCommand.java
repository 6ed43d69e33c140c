package toystore.toyctl.cli.diagnosis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import toystore.config.Topology.Node;
import toystore.config.logs.LogTime;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.logs.LogLine;
import toystore.toyctl.cluster.logs.StoreEvent;
import toystore.toyctl.cluster.process.NodePorts;

/** {@code toyctl events} */
@Command(
    name = "events",
    description = {
      "Shows what happened to the nodes of this host, oldest first.",
      "Events are starts, stops, crashes, elections, and problems. They come from the logs of the"
          + " nodes, so this command also works while the store is stopped."
    })
public final class EventsCommand implements Callable<Integer> {
  private final CommandContext context;

  @Mixin private final LogSelection selection = new LogSelection();

  public EventsCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<String> names =
        new ArrayList<>(
            NodePorts.local(context.settings().nodes()).stream().map(Node::name).toList());
    names.add(RunFiles.SUPERVISOR);
    selection.print(context, names, LogLine::event, event -> text(event, names));
    return ExitCode.OK;
  }

  private static String text(StoreEvent event, List<String> names) {
    return LogTime.text(event.time())
        + "  "
        + LogSelection.column(event.node(), names)
        + "  "
        + (event.level().equals("INFO") ? "" : event.level() + ": ")
        + event.text();
  }
}
