package toystore.sell.cli;

import static toystore.internal.call.Call.NOTHING;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.internal.call.CallRequest;
import toystore.internal.call.RefusedCallException;
import toystore.internal.message.RehearsalState;
import toystore.internal.message.RehearsalState.Phase;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.NamedNodes;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;

/** {@code toyctl rehearse} */
@Command(
    name = "rehearse",
    description = {
      "Sells on a throwaway copy of the store, so that its code is compiled when the buyers come.",
      "The front ends rehearse one after the other, each with the replicas of its host. A rehearsal"
          + " changes no data, and pauses for real requests and on a busy machine. Before an"
          + " opens_at, the store rehearses by itself."
    })
public final class RehearseCommand extends ToyctlCommand {
  private static final Duration POLL = Duration.ofMillis(500);

  /**
   * How long the command waits for the rehearsal of one front end. The front end ends the rehearsal
   * by itself within half of this time, including any wait before the rehearsal starts.
   */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  @Parameters(paramLabel = "FRONTEND", description = "Names of front ends (default: all).")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description =
          "Longest rehearsal of each front end, without pauses: 10s to 90s (default: 90s).")
  private @Nullable Duration duration;

  @Option(names = "--stop", description = "End a rehearsal that runs or waits, and start none.")
  private boolean stop;

  @Override
  public Integer call() {
    var rehearse = NodeCalls.REHEARSE.with(new NodeCalls.Rehearse(seconds()));
    StoreConfig config = context.settings().load(OWN_PORTS);
    List<Node> frontEnds = frontEnds(config);
    NodeClient client = context.clients().nodes(config);
    context.interruption().interruptThisThread();
    List<RehearsalState> states = new ArrayList<>();
    List<ToyctlException> failures = new ArrayList<>();
    for (Node node : frontEnds) {
      try {
        RehearsalState state = awaitEnd(client, node, ask(client, node, rehearse));
        states.add(state);
        if (!stop && state.phase() != Phase.FINISHED) {
          failures.add(failure(ExitCode.FAILED, state.sentence(), "toyctl status"));
        }
      } catch (ToyctlException e) {
        // Continue with the remaining front ends, whose rehearsals are still useful.
        failures.add(e);
      } catch (InterruptedException e) {
        throw new ToyctlException(
            ExitCode.FAILED,
            "interrupted",
            node.name() + " may go on with its rehearsal",
            "toyctl rehearse --stop",
            e);
      }
    }
    if (!states.isEmpty()) {
      print(states);
    }
    if (failures.isEmpty()) {
      return ExitCode.OK;
    }
    throw failure(
        failures.getFirst().exitCode(),
        failures.stream().map(ToyctlException::why).collect(Collectors.joining("; ")),
        failures.getFirst().remedy());
  }

  private long seconds() {
    if (duration == null) {
      return stop ? 0 : RehearsalState.LONGEST.toSeconds();
    }
    if (stop) {
      throw failure(ExitCode.USAGE, "--stop takes no --duration", "toyctl rehearse --stop");
    }
    // A rehearsal takes at least 10 s, because its throwaway store needs a few seconds to start.
    if (duration.toSeconds() < 10 || duration.compareTo(RehearsalState.LONGEST) > 0) {
      throw failure(
          ExitCode.USAGE, "--duration must be from 10s to 90s", "toyctl rehearse --duration 30s");
    }
    return duration.toSeconds();
  }

  private List<Node> frontEnds(StoreConfig config) {
    List<Node> nodes =
        names.stream().distinct().map(name -> NamedNodes.one(context, config, name)).toList();
    for (Node node : nodes) {
      if (node.role() != Role.FRONTEND) {
        throw failure(
            ExitCode.USAGE,
            node.name() + " is no front end; a replica rehearses with the front end of its host",
            "toyctl rehearse");
      }
    }
    return nodes.isEmpty() ? config.nodes(Role.FRONTEND).reversed() : nodes;
  }

  private RehearsalState awaitEnd(NodeClient client, Node node, RehearsalState first)
      throws InterruptedException {
    Deadline deadline = Deadline.in(LIMIT);
    RehearsalState state = first;
    boolean announced = stop;
    while (state.phase().isUnderWay()) {
      if (deadline.passed()) {
        throw failure(ExitCode.TIMED_OUT, state.sentence(), "toyctl rehearse --stop");
      }
      if (!announced && state.phase().hasThrowawayStore()) {
        announced = true;
        output.progress(node.name() + " rehearses");
      }
      output.describeProgress(state::sentence);
      deadline.pause(POLL);
      state = ask(client, node, NodeCalls.REHEARSAL.with(NOTHING));
    }
    return state;
  }

  private RehearsalState ask(NodeClient client, Node node, CallRequest<?, RehearsalState> request)
      throws InterruptedException {
    try {
      return client.ask(node, request, context.timeout());
    } catch (RefusedCallException e) {
      throw failure(ExitCode.FAILED, e.problem().message(), "toyctl status");
    } catch (IOException e) {
      throw failure(
          ExitCode.NOT_RUNNING,
          node.name() + " does not answer: " + FailureText.reason(e),
          "toyctl status");
    }
  }

  /**
   * Prints the final state of each rehearsal. The text output leaves out failed rehearsals, because
   * the command's error message reports them.
   */
  private void print(List<RehearsalState> states) {
    if (output.isForPeople()) {
      states.stream()
          .filter(state -> stop || state.phase() == Phase.FINISHED)
          .forEach(state -> output.say(state.sentence()));
    } else {
      output.data(states, () -> "");
    }
  }

  private static ToyctlException failure(int exitCode, String why, @Nullable String remedy) {
    return new ToyctlException(exitCode, "rehearse", why, remedy);
  }
}
