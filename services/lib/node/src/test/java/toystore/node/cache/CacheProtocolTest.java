package toystore.node.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import toystore.tests.support.models.BreadthFirstSearch;
import toystore.tests.support.suites.LongSuite;

/**
 * Explores every sequence of messages, delays, losses, repetitions, commits, crashes and clock
 * ticks of the cache protocol, for two front ends and one product. The search is breadth-first and
 * uses the production classes. In each state, the search checks that neither a cache hit nor a read
 * at the catalog returns an older version than a client can already know from a read or a purchase.
 *
 * <p>A lease is two ticks long. In each run, a budget limits the number of events of each kind.
 * Each {@link Scenario} has its own budget. All scenarios together have 1.4 million states. Two
 * states that become equal when the front ends are swapped count as one. Any two changes can be
 * pending at the same time, because the catalog processes several batches at the same time.
 *
 * <p>The system property {@code cache.search} starts a search with another budget, for example
 * {@code ticks=3,changes=2,renewals=3,misses=2}. The names are those of {@link CacheModelBudget}.
 * See {@code docs/internals/correctness.md} for the command.
 */
class CacheProtocolTest {
  @SuppressWarnings("ImmutableEnumChecker") // no test changes a budget
  enum Scenario {
    /** Leases expire and are renewed during a change. The search visits 316,000 states. */
    LEASES(300_000, new CacheModelBudget().ticks(3).changes(1).renewals(3).misses(2)),

    /**
     * Several changes are pending at the same time, and are published in any order. Some changes
     * have an unknown outcome, and some are announced only after their commit. This scenario has
     * 473,000 states.
     */
    SEVERAL_CHANGES(
        400_000,
        new CacheModelBudget()
            .ticks(1)
            .changes(2)
            .unannounced(1)
            .unknownOutcomes(1)
            .renewals(2)
            .misses(2)),

    /** A front end is restarted, and a renewal arrives twice. This scenario has 213,000 states. */
    FRONT_END_CRASH(
        200_000,
        new CacheModelBudget()
            .ticks(2)
            .changes(1)
            .renewals(2)
            .misses(1)
            .repetitions(1)
            .frontEndCrashes(1)),

    /**
     * Another catalog takes over, or the same one is restarted. This scenario has 256,000 states.
     */
    CATALOG_CRASH(
        240_000,
        new CacheModelBudget()
            .ticks(2)
            .changes(1)
            .unannounced(1)
            .renewals(2)
            .misses(1)
            .repetitions(1)
            .catalogCrashes(1)),

    /** The catalog loses leadership and regains it. This scenario has 138,000 states. */
    LOST_LEADERSHIP(
        130_000,
        new CacheModelBudget()
            .ticks(2)
            .changes(1)
            .unannounced(1)
            .renewals(2)
            .misses(1)
            .leadershipLosses(1));

    private final int minStates;
    private final CacheModelBudget budget;

    /**
     * Creates a scenario.
     *
     * @param minStates a lower bound for the number of states
     */
    Scenario(int minStates, CacheModelBudget budget) {
      this.minStates = minStates;
      this.budget = budget;
    }
  }

  @ParameterizedTest
  @LongSuite.Models
  @DisplayName("After any reader has seen a state, no reader sees an older one")
  @EnumSource
  void noReaderSeesAnOlderStateThanAnotherReader(Scenario scenario) {
    long begun = System.nanoTime();
    BreadthFirstSearch.Result result =
        BreadthFirstSearch.explore(new CacheModel(scenario.budget, PlantedCacheFlaw.NONE));

    System.out.printf(
        "%s: %d states explored in %d ms%n",
        scenario, result.states(), (System.nanoTime() - begun) / 1_000_000);
    assertThat(result.violation()).isNull();
    assertThat(result.states()).isGreaterThan(scenario.minStates);
  }

  /** One flaw for each budget of {@link #budgetFor}. */
  @ParameterizedTest
  @Tag("slow")
  @DisplayName("Without a flaw, the events that reveal the flaws lead to no older state")
  @EnumSource(
      names = {
        "LEASE_IS_NOT_CHECKED",
        "COUNTS_AS_UNCACHED_BEFORE_THE_INVALIDATION",
        "NO_WAIT_AFTER_START",
        "SESSIONS_BEGIN_WHILE_CLOSED",
        "SESSION_ID_IS_ACCEPTED_AGAIN"
      })
  void noReaderSeesAnOlderStateInShortRuns(PlantedCacheFlaw revealed) {
    CacheModel model = new CacheModel(budgetFor(revealed), PlantedCacheFlaw.NONE);

    assertThat(BreadthFirstSearch.explore(model).violation()).isNull();
  }

  @Test
  @EnabledIfSystemProperty(named = "cache.search", matches = "(\\w+=\\d+,?)+")
  @DisplayName("With the budget of cache.search, no reader sees an older state than another reader")
  void noReaderSeesAnOlderStateWithAnotherBudget() {
    long begun = System.nanoTime();
    BreadthFirstSearch.Result result =
        BreadthFirstSearch.explore(
            new CacheModel(
                CacheModelBudget.parse(System.getProperty("cache.search")), PlantedCacheFlaw.NONE));

    System.out.printf(
        "%,d states explored in %d s%n",
        result.states(), (System.nanoTime() - begun) / 1_000_000_000);
    assertThat(result.violation()).isNull();
  }

  @ParameterizedTest
  @Tag("slow")
  @DisplayName("The search finds each planted flaw")
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void theSearchFindsAPlantedFlaw(PlantedCacheFlaw flaw) {
    BreadthFirstSearch.Result result =
        BreadthFirstSearch.explore(new CacheModel(budgetFor(flaw), flaw));

    System.out.printf("%s found among %d states:%n%s%n", flaw, result.states(), result.violation());
    assertThat(result.violation()).isNotNull();
    assertThat(Scenario.values())
        .as("a scenario of the search without flaws has all these events")
        .anyMatch(scenario -> scenario.budget.includes(budgetFor(flaw)));
  }

  /**
   * The events with which the flaw leads to a violation. A search with more events takes longer and
   * finds the same violation.
   */
  private static CacheModelBudget budgetFor(PlantedCacheFlaw flaw) {
    return switch (flaw) {
      case NONE,
          LEASE_IS_NOT_CHECKED,
          LEASE_BEGINS_WHEN_ITS_GRANT_ARRIVES,
          FILL_IGNORES_INVALIDATIONS,
          MISS_BEFORE_THE_FIRST_LEASE_FILLS,
          PUBLISHED_BEFORE_ALL_SESSIONS_RESPOND,
          EVERYTHING_IS_CACHEABLE,
          CACHEABLE_BEFORE_PUBLICATION ->
          oneChange();
      case SESSION_ID_IS_ACCEPTED_AGAIN -> oneChange().repetitions(1);
      case CACHEABLE_AFTER_THE_FIRST_OF_SEVERAL_CHANGES,
          COUNTS_AS_UNCACHED_BEFORE_THE_INVALIDATION ->
          new CacheModelBudget().changes(2).unknownOutcomes(1).renewals(1).misses(1);
      case NO_WAIT_AFTER_START, RENEWAL_NAMES_NO_CATALOG ->
          oneUnannouncedChange().catalogCrashes(1);
      case SESSIONS_BEGIN_WHILE_CLOSED -> oneUnannouncedChange().leadershipLosses(1);
    };
  }

  private static CacheModelBudget oneChange() {
    return new CacheModelBudget().ticks(2).changes(1).renewals(2).misses(1);
  }

  private static CacheModelBudget oneUnannouncedChange() {
    return new CacheModelBudget().ticks(2).unannounced(1).renewals(2).misses(1);
  }

  @Test
  @DisplayName("Two states that become equal when the front ends are swapped count as one")
  void mirrorImagesCountAsOneState() {
    CacheModel start = new CacheModel(Scenario.LEASES.budget, PlantedCacheFlaw.NONE);
    List<CacheModel> successors = new ArrayList<>();
    start.successors(successors::add);
    List<CacheModel> withRequest = new ArrayList<>();
    for (int i = 0; i < successors.size(); i++) {
      if (start.describeStep(i).startsWith("request lease")) {
        withRequest.add(successors.get(i));
      }
    }

    assertThat(withRequest)
        .hasSize(2)
        .extracting(CacheModel::key)
        .containsOnly(withRequest.getFirst().key());
  }
}
