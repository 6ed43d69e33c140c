package toystore.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.lab.simulation.RecordedWorld.Event;
import toystore.lab.simulation.RecordedWorld.MemberState;
import toystore.lab.simulation.RecordedWorld.SentMessage;
import toystore.lab.simulation.RecordedWorld.Step;

/** Checks that a recording agrees with the simulation that it describes. */
class WorldRecorderTest {
  private static final int SIMULATIONS = 4;
  private static final int STEPS = 200;

  private final long seed = System.nanoTime();

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  @DisplayName("The recorded changes add up to the state of the members at the end")
  void recordedChangesAddUp(int size) {
    System.out.println("seed " + seed);
    for (int i = 0; i < SIMULATIONS; i++) {
      WorldRecorder recorder = new WorldRecorder(seed + i, size);
      RecordedWorld world = recorder.run(STEPS);

      Map<String, MemberState> states = new HashMap<>();
      Set<Long> messages = new HashSet<>();
      for (Step step : world.steps()) {
        step.changed().forEach(state -> states.put(state.name(), state));
        step.sent().forEach(message -> assertThat(messages.add(message.number())).isTrue());
        assertThat(messages).as(step.text()).containsAll(step.gone());
        step.gone().forEach(messages::remove);
      }

      assertThat(states).hasSize(size);
      for (SimulatedMember member : recorder.simulation().members()) {
        MemberState state = Objects.requireNonNull(states.get(member.name()));
        assertThat(state.commitIndex()).isEqualTo(member.raft().commitIndex());
        assertThat(state.term()).isEqualTo(member.raft().term());
        assertThat(state.lastIndex()).isEqualTo(member.log().lastIndex());
        // After the end of all faults, the members agree.
        assertThat(state.commitIndex()).isEqualTo(world.committedCount() - 1);
      }
      assertThat(messages).hasSameSizeAs(recorder.simulation().network().inTransit());
    }
  }

  @Test
  @DisplayName("Each step is a sentence and names the event that it contains")
  void stepsAreSentences() {
    System.out.println("seed " + seed);
    for (int i = 0; i < SIMULATIONS; i++) {
      for (Step step : WorldRecorder.record(seed + i, 3, STEPS).steps()) {
        assertThat(step.text()).matches("(member-\\d|The|All) [^.]+\\.");
        assertThat(step.events().contains(Event.CRASH))
            .as(step.text())
            .isEqualTo(step.text().matches("member-\\d crashes.*"));
        assertThat(step.events().contains(Event.ELECTION))
            .as(step.text())
            .isEqualTo(step.text().matches(".*(starts an election|becomes the leader).*"));
        if (step.events().contains(Event.COMMIT)) {
          assertThat(step.text()).containsAnyOf("commits", "committed");
        }
        assertThat(step.sent().stream().map(SentMessage::text)).doesNotContain("");
      }
    }
  }

  @Test
  @DisplayName("The same seed gives the same recording")
  void sameSeedGivesTheSameWorld() {
    List<RecordedWorld> worlds =
        List.of(WorldRecorder.record(seed, 3, STEPS), WorldRecorder.record(seed, 3, STEPS));

    assertThat(worlds.getFirst()).as("seed " + seed).isEqualTo(worlds.getLast());
  }

  @Test
  @DisplayName("In the simulation of the lessons, a committed entry survives its leader's crash")
  void recommendedSimulationKeepsACommittedEntry() throws IOException {
    Matcher lesson =
        Pattern.compile("simulate --seed (\\d+) --report")
            .matcher(
                Files.readString(
                    Path.of(System.getProperty("toyctl.home"), "docs/guides/lessons.md")));
    assertThat(lesson.find()).isTrue();
    List<Step> steps = WorldRecorder.record(Long.parseLong(lesson.group(1)), 3, STEPS).steps();
    int crash =
        IntStream.range(0, steps.size())
            .filter(i -> steps.get(i).events().contains(Event.CRASH))
            .findFirst()
            .orElseThrow();
    MemberState crashed =
        states(steps.subList(0, crash))
            .filter(state -> state.name().equals(steps.get(crash).member()))
            .toList()
            .getLast();
    MemberState next =
        states(steps.subList(crash, steps.size()))
            .filter(state -> state.role().equals("leader"))
            .findFirst()
            .orElseThrow();

    assertThat(crashed.role()).isEqualTo("leader");
    assertThat(crashed.commitIndex()).isEqualTo(1);
    assertThat(crashed.entry(1).command()).isNotNull();
    assertThat(next.name()).isNotEqualTo(crashed.name());
    assertThat(next.entry(1)).isEqualTo(crashed.entry(1));
    assertThat(states(steps.subList(0, crash + 1)).filter(state -> state.lastIndex() >= 1))
        .map(MemberState::name)
        .as("the members that had the entry")
        .containsOnly(crashed.name(), next.name());
    assertThat(steps.get(crash).text()).contains("loses entries");
  }

  private static Stream<MemberState> states(List<Step> steps) {
    return steps.stream().flatMap(step -> step.changed().stream());
  }
}
