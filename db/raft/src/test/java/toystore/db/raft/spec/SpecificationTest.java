package toystore.db.raft.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.tests.support.suites.LongSuite;

/**
 * Checks the specification in {@code db/raft/spec} with the model checker TLC. With {@code
 * -Dspec.large}, the bounds are larger, and the searches take much longer.
 */
@Order(2)
@LongSuite.Models
class SpecificationTest {
  private static final boolean LARGE = System.getProperty("spec.large") != null;
  private static final Duration LIMIT = Duration.ofMinutes(LARGE ? 600 : 5);
  private static final int HEAP_MEGABYTES = LARGE ? 8_000 : 1_000;
  private static final String ALL_EVENTS =
      "\"crash\", \"install\", \"slow sync\", \"loss\", \"read\"";

  private static final String INVARIANTS =
      "ElectionSafety ElectableMembersAreComplete LogMatching LeaderCompleteness"
          + " StateMachineSafety TermsInOrder ReadsAreLinearizable";

  /** A wrong version of a rule, and the property that it violates. */
  enum Mistake {
    FORGETS_VOTES("VoteAfterCrash", "(s) == Nobody", 2, "\"crash\"", "ElectionSafety"),
    COUNTS_COPIES_OF_OLD_TERMS(
        "CountsCopies", "(i, index) == TRUE", 3, "", "ElectableMembersAreComplete"),
    RESPONDS_BEFORE_SYNC(
        "SyncedBeforeResponse", "(s) == s.synced", 2, "\"crash\"", "ElectableMembersAreComplete"),
    KEEPS_CONFLICTING_LOG(
        "KeepsLog",
        "(s, position) == position.index <= Len(s.log)",
        2,
        "\"install\"",
        "StateMachineSafety"),
    IGNORES_TERM_OF_STATE(
        "TermAfterInstall", "(s, position) == s.term", 2, "\"install\"", "TermsInOrder"),
    REJOINS_AT_ONCE("CanRejoin", "(index) == TRUE", 2, "\"loss\"", "ElectableMembersAreComplete"),
    READS_BEFORE_FIRST_COMMIT(
        "KnowsCommitted", "(i) == TRUE", 2, "\"read\"", "ReadsAreLinearizable"),
    READS_WITHOUT_MAJORITY("IsConfirmed", "(r) == TRUE", 2, "\"read\"", "ReadsAreLinearizable");

    private final String rule;
    private final String wrongVersion;
    private final int maxTerm;
    private final String events;
    private final String violated;

    Mistake(String rule, String wrongVersion, int maxTerm, String events, String violated) {
      this.rule = rule;
      this.wrongVersion = wrongVersion;
      this.maxTerm = maxTerm;
      this.events = events;
      this.violated = violated;
    }
  }

  @TempDir Path directory;

  private ModelChecker checker(ModelChecker.Length length) {
    return new ModelChecker(directory, length, LIMIT, HEAP_MEGABYTES);
  }

  /**
   * Each false alarm can cost three terms: its own election fails, another member wins the next
   * one, and that member transfers leadership to the highest id.
   */
  private static String leadership(int falseAlarms, String properties) {
    return """
    SPECIFICATION Spec
    CONSTANTS
      Size = 3
      MaxTerm = %d
      MaxEarly = %d
    INVARIANT ElectionsEnd
    PROPERTIES %s
    """
        .formatted(9 + 3 * falseAlarms, falseAlarms, properties);
  }

  /** Events that can happen once in a run. */
  record RareEvents(String events, boolean slowDisks) {}

  private static String model(int maxTerm, int maxLog, RareEvents rare, String invariants) {
    return """
    INIT ModelInit
    NEXT Next
    VIEW Current
    SYMMETRY Symmetry
    CONSTANTS
      Nobody = Nobody
      Member = {m1, m2, m3}
      SlowDisks = %s
      MaxTerm = %d
      MaxLog = %d
      Events = {%s}
      MaxEvents = 1
    INVARIANTS %s
    """
        .formatted(rare.slowDisks ? "TRUE" : "FALSE", maxTerm, maxLog, rare.events, invariants);
  }

  /**
   * The highest term, the length of the longest log, rare events, and the expected states. Only a
   * crash can lose entries that are not synced, so only the search with crashes has slow disks.
   * Only the large bounds have three terms.
   */
  static Stream<Arguments> bounds() {
    return LARGE
        ? Stream.of(
            arguments(3, 3, new RareEvents("", false), 380_000),
            arguments(2, 2, new RareEvents(ALL_EVENTS, true), 190_000))
        : Stream.of(
            arguments(2, 2, new RareEvents("\"crash\"", true), 43_000),
            arguments(2, 2, new RareEvents("\"install\", \"loss\", \"read\"", false), 46_000));
  }

  @ParameterizedTest
  @MethodSource("bounds")
  @DisplayName("No state of the protocol within the bounds violates a property")
  void protocolIsSafe(int maxTerm, int maxLog, RareEvents rare, long states)
      throws IOException, InterruptedException {
    ModelChecker.Result result =
        checker(ModelChecker.Length.LONG)
            .check("RaftModel", model(maxTerm, maxLog, rare, INVARIANTS));

    assertThat(result.isComplete()).as(result.output()).isTrue();
    assertThat(result.distinctStates()).isGreaterThanOrEqualTo(states);
  }

  // Published bugs that this test would find in the specification, but not in the code:
  // - A new leader answers reads before it knows which entries are committed.
  //   https://github.com/etcd-io/etcd/issues/7331
  // - A new leader commits no entry of its own term, and returns old values.
  //   https://github.com/RedisLabs/redisraft/pull/22
  @ParameterizedTest
  @EnumSource
  @DisplayName("TLC finds a state that violates a property if one rule of the protocol is wrong")
  void wrongRuleIsFound(Mistake mistake) throws IOException, InterruptedException {
    ModelChecker checker = checker(ModelChecker.Length.SHORT);
    checker.addModule(
        "Mistake",
        "---- MODULE Mistake ----\nEXTENDS RaftModel\nWrong" + mistake.wrongVersion + "\n====\n");
    ModelChecker.Result result =
        checker.check(
            "Mistake",
            model(mistake.maxTerm, 2, new RareEvents(mistake.events, false), mistake.violated)
                + "CONSTANT "
                + mistake.rule
                + " <- Wrong\n");
    assertThat(result.violated()).as(result.output()).isEqualTo(mistake.violated);
  }

  @Test
  @DisplayName("After any faults, one member leads, and the highest id if it reaches all members")
  void electionsEnd() throws IOException, InterruptedException {
    ModelChecker.Length length = LARGE ? ModelChecker.Length.LONG : ModelChecker.Length.SHORT;
    ModelChecker.Result result =
        checker(length)
            .check(
                "Leadership",
                leadership(LARGE ? 2 : 0, "SomeMemberLeads HighestIdLeads FollowersCatchUp"));
    assertThat(result.isComplete()).as(result.output()).isTrue();
    assertThat(result.distinctStates()).isGreaterThan(6_000);
  }

  // Published bugs that this test would find in the specification, but not in the code:
  // - One member has the higher term, another one the longer log. Neither can win, and no message
  //   tells the second member the higher term.
  //   https://github.com/etcd-io/etcd/issues/8501
  // - A refused pre-vote does not report the higher term, so no member is ever elected.
  //   https://github.com/databendlabs/openraft/issues/1796
  @Test
  @DisplayName("TLC finds elections without end if pre-votes do not report higher terms")
  void electionsWithoutEndAreFound() throws IOException, InterruptedException {
    ModelChecker checker = checker(ModelChecker.Length.SHORT);
    checker.addModule(
        "Mistake",
        "---- MODULE Mistake ----\nEXTENDS Leadership\nWrong(i) == member[i].term\n====\n");
    ModelChecker.Result result =
        checker.check(
            "Mistake", leadership(0, "SomeMemberLeads") + "CONSTANT TermAfterPreVote <- Wrong\n");
    assertThat(result.violated()).as(result.output()).isEmpty();
  }
}
