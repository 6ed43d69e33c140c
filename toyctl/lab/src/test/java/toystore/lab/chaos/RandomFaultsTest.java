package toystore.lab.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.lab.faults.BusyNeighboursFault;
import toystore.toyctl.cluster.ToyctlException;

class RandomFaultsTest {
  private static final String BUSY = RandomFaults.BUSY_NEIGHBOURS;

  private static List<String> selected(@Nullable Integer neighbours, String... only) {
    List<FaultKind> usual =
        Stream.of("kill leader", "pause leader")
            .map(name -> new FaultKind(name, _ -> new BusyNeighboursFault(0)))
            .toList();
    return RandomFaults.select(usual, new RandomFaults.Selection(List.of(only), neighbours))
        .stream()
        .map(FaultKind::name)
        .toList();
  }

  @Test
  @DisplayName("A selection of an earlier release has the same kinds, so its seeds repeat")
  void neighboursAreNotSelectedByAccident() {
    assertThat(selected(null)).containsExactly("kill leader", "pause leader");
    assertThat(selected(null, "us")).containsExactly("pause leader");
  }

  @Test
  @DisplayName("Their name or their number selects the busy neighbours")
  void neighboursAreSelectedOnPurpose() {
    assertThat(selected(null, "busy")).containsExactly(BUSY);
    assertThat(selected(null, BUSY, "kill")).containsExactly("kill leader", BUSY);
    assertThat(selected(2)).containsExactly("kill leader", "pause leader", BUSY);
    assertThat(selected(2, "busy")).containsExactly(BUSY);
  }

  @Test
  @DisplayName("An unknown name is refused with the names of all kinds")
  void unknownKindIsRefused() {
    assertThatThrownBy(() -> selected(null, "flood"))
        .isInstanceOfSatisfying(
            ToyctlException.class,
            e -> assertThat(e.why()).contains("'flood'", "pause leader, " + BUSY));
  }
}
