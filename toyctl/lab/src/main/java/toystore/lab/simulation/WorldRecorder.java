package toystore.lab.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.Raft;
import toystore.db.raft.log.InMemoryEntryLog;
import toystore.lab.simulation.RecordedWorld.Entry;
import toystore.lab.simulation.RecordedWorld.Event;
import toystore.lab.simulation.RecordedWorld.MemberState;
import toystore.lab.simulation.RecordedWorld.SentMessage;
import toystore.lab.simulation.RecordedWorld.Step;

/**
 * Runs a {@link RaftSimulation} and records it as a {@link RecordedWorld}. Each action with a
 * visible effect becomes one step of the recording. Other actions are left out.
 */
public final class WorldRecorder {
  /**
   * Limits how long the simulation runs with faults: it takes at most this many random actions for
   * each step that the caller wants recorded. The limit is needed because an action without a
   * visible effect adds no step. At the limit, the faults end even if the recording has fewer steps
   * than requested.
   */
  private static final int MAX_ACTIONS_PER_STEP = 100;

  private final long seed;
  private final RaftSimulation simulation;
  private final List<Step> steps = new ArrayList<>();
  private Map<String, MemberState> states;
  private Map<Long, SimulatedNetwork.Message> inTransit = Map.of();
  private List<String> cutOff = List.of();
  private long committed = -1;

  WorldRecorder(long seed, int size) {
    this.seed = seed;
    this.simulation = new RaftSimulation(seed, size, this::record);
    this.states = observeMembers();
    List<MemberState> initial = List.copyOf(states.values());
    steps.add(
        new Step(
            "All members start as followers with empty logs.",
            simulation.now(),
            null,
            Set.of(),
            initial,
            List.of(),
            List.of(),
            List.of()));
  }

  /**
   * Runs a simulation and records it. After the requested number of steps with faults, the faults
   * end, and the recording continues until all members agree on the leader and the Raft log.
   *
   * @param seed the random seed. Calls with equal arguments return equal recordings
   * @param size the number of members
   */
  public static RecordedWorld record(long seed, int size, int stepsWithFaults) {
    return new WorldRecorder(seed, size).run(stepsWithFaults);
  }

  RaftSimulation simulation() {
    return simulation;
  }

  /** Runs the simulation and returns its recording. Call this method only once on each recorder. */
  RecordedWorld run(int stepsWithFaults) {
    long maxActions = (long) MAX_ACTIONS_PER_STEP * stepsWithFaults;
    for (long i = 0; i < maxActions && steps.size() < stepsWithFaults; i++) {
      simulation.run(1);
    }
    simulation.recover();
    return new RecordedWorld(
        seed, simulation.members().stream().map(SimulatedMember::name).toList(), steps);
  }

  private void record(SimulatedAction action) {
    SimulatedMember actor = action.actor();
    Map<String, MemberState> after = new LinkedHashMap<>(states);
    if (actor != null) {
      after.put(actor.name(), observe(actor));
    }
    Map<Long, SimulatedNetwork.Message> messages =
        new TreeMap<>(
            simulation.network().inTransit().stream()
                .collect(Collectors.toMap(SimulatedNetwork.Message::number, Function.identity())));
    List<SimulatedNetwork.Message> sent =
        messages.values().stream()
            .filter(message -> !inTransit.containsKey(message.number()))
            .toList();
    List<Long> gone =
        inTransit.keySet().stream().filter(number -> !messages.containsKey(number)).toList();
    List<MemberState> changed =
        after.values().stream().filter(state -> !state.equals(states.get(state.name()))).toList();
    List<String> divided = observePartition();
    boolean visible =
        !changed.isEmpty()
            || !sent.isEmpty()
            || !gone.isEmpty()
            || !divided.equals(cutOff)
            || action instanceof SimulatedAction.EndFaults
            || StepDescription.isCrash(action);
    if (visible) {
      StepDescription description = new StepDescription(action, states, after, sent, divided);
      steps.add(
          new Step(
              description.sentence(),
              simulation.now(),
              actor == null ? null : actor.name(),
              events(action, changed),
              changed,
              sent.stream().map(WorldRecorder::describe).toList(),
              gone,
              divided));
    }
    states = after;
    inTransit = messages;
    cutOff = divided;
  }

  private static SentMessage describe(SimulatedNetwork.Message message) {
    return new SentMessage(
        message.number(),
        message.from().name(),
        message.to().name(),
        StepDescription.describe(message.content()));
  }

  private Set<Event> events(SimulatedAction action, List<MemberState> changed) {
    Set<Event> events = EnumSet.noneOf(Event.class);
    if (StepDescription.isCrash(action)) {
      events.add(Event.CRASH);
    }
    for (MemberState state : changed) {
      MemberState before = states.get(state.name());
      boolean sameRole =
          before != null && before.role().equals(state.role()) && before.term() == state.term();
      if (!sameRole && !state.role().equals(role(Raft.Role.FOLLOWER))) {
        events.add(Event.ELECTION);
      }
      if (state.commitIndex() > committed) {
        committed = state.commitIndex();
        events.add(Event.COMMIT);
      }
    }
    return events;
  }

  private List<String> observePartition() {
    List<SimulatedMember> side = simulation.cutOff();
    return side.size() == simulation.members().size()
        ? List.of()
        : side.stream().map(SimulatedMember::name).toList();
  }

  private Map<String, MemberState> observeMembers() {
    Map<String, MemberState> observed = new LinkedHashMap<>();
    for (SimulatedMember member : simulation.members()) {
      observed.put(member.name(), observe(member));
    }
    return observed;
  }

  static String role(Raft.Role role) {
    return role.name().toLowerCase(Locale.ROOT);
  }

  static MemberState observe(SimulatedMember member) {
    Raft raft = member.raft();
    InMemoryEntryLog log = member.log();
    long first = log.base().index() + 1;
    return new MemberState(
        member.name(),
        role(raft.role()),
        raft.term(),
        member.vote().votedFor(),
        raft.leader(),
        raft.commitIndex(),
        log.synced(),
        member.applied().index(),
        member.persisted().index(),
        member.isConfirming(),
        first,
        LongStream.rangeClosed(first, log.lastIndex())
            .mapToObj(index -> entry(log.at(index)))
            .toList());
  }

  private static Entry entry(LogEntry entry) {
    @Nullable Long command =
        entry.isEmpty() ? null : Long.valueOf(ByteBuffer.wrap(entry.command()).getLong());
    return new Entry(entry.term(), command);
  }
}
