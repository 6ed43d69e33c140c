package toystore.toyctl.cli.diagnosis;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import toystore.runtime.logs.LogTime;
import toystore.runtime.logs.RepeatedWarnings;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.CrashLog;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.logs.LogLine;
import toystore.toyctl.cluster.logs.StoreEvent;
import toystore.toyctl.cluster.process.NodePorts;

/** {@code toyctl events} */
@Command(
    name = "events",
    description = {
      "Shows what happened to the nodes of this host, oldest first.",
      "Events are starts, stops, crashes, elections, rehearsals, and problems. They come from the logs of the"
          + " nodes, so this command also works while the store is stopped. Of a series of similar warnings, only the first is shown."
    })
public final class EventsCommand extends ToyctlCommand {
  /**
   * The minimum gap between two occurrences of a warning for the second to be shown as a new event.
   * A node repeats the warning about a lasting problem at shorter intervals than this, so that
   * problem is shown only once.
   */
  private static final Duration PAUSE = Duration.ofMinutes(5);

  private final Map<String, RepeatedWarnings> warnings = new HashMap<>();
  private final Set<String> repeating = new TreeSet<>();

  /**
   * The descriptions of the crashes that this command has shown although they were not yet in the
   * node's log file. If one of these crashes appears in the log file later, it is not shown a
   * second time.
   */
  private final Set<String> shownCrashes = new HashSet<>();

  private long leftOut;

  @Mixin private final LogSelection selection = new LogSelection();

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<String> nodes =
        NodePorts.local(context.settings().load().nodes()).stream().map(Node::name).toList();
    List<String> names = new ArrayList<>(nodes);
    names.add(RunFiles.SUPERVISOR);
    LogSelection.Selector<StoreEvent> selector =
        new LogSelection.Selector<>() {
          @Override
          public @Nullable StoreEvent select(LogLine line) {
            StoreEvent event = eventOf(line);
            return event == null || shownCrashes.remove(event.text()) ? null : event;
          }

          @Override
          public @Nullable StoreEvent afterLogs() {
            return nextUnloggedCrash(nodes);
          }
        };
    selection.print(context, names, true, StoreEvent.class, selector, event -> text(event, names));
    if (leftOut > 0 && !selection.follows()) {
      warnOfLeftOut(
          leftOut
              + (leftOut == 1 ? " repeated warning is" : " repeated warnings are")
              + " not shown");
    }
    return ExitCode.OK;
  }

  private void warnOfLeftOut(String text) {
    output.warn(text);
    output.hint("toyctl logs " + String.join(" ", repeating) + " --grep WARNING");
  }

  private @Nullable StoreEvent nextUnloggedCrash(List<String> nodes) {
    CrashLog crashes = new CrashLog(new RunFiles(context.dataDirectory()));
    for (String node : nodes) {
      String crash = crashes.unlogged(node);
      if (crash != null && shownCrashes.add(crash)) {
        return new StoreEvent(Instant.now().truncatedTo(ChronoUnit.MILLIS), node, "INFO", crash);
      }
    }
    return null;
  }

  private @Nullable StoreEvent eventOf(LogLine line) {
    StoreEvent event = line.event();
    if (event == null
        || warnings
            .computeIfAbsent(line.node(), _ -> RepeatedWarnings.againAfter(PAUSE))
            .pass(event.level(), line.source(), event.text(), event.time())
            .isPresent()) {
      return event;
    }
    leftOut++;
    if (repeating.add(line.node()) && selection.follows()) {
      warnOfLeftOut("repeated warnings of " + line.node() + " are not shown");
    }
    return null;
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
