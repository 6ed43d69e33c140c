package toystore.node.cache;

/** The number of events of each kind that can still happen in one run of a {@link CacheModel}. */
final class CacheModelBudget {
  /** Clock ticks. */
  int ticks;

  /** Changes that the catalog announces, either before or after it commits them. */
  int changes;

  /** Changes that are committed without an announcement. */
  int unannounced;

  /** Changes whose outcome does not become known in time. */
  int unknownOutcomes;

  /** Renewals by front ends. */
  int renewals;

  /** Cache misses in front ends. */
  int misses;

  /** Renewals that arrive twice. */
  int repetitions;

  /** Restarts of the catalog, or takeovers by another catalog. */
  int catalogCrashes;

  /** Losses of leadership after which the same catalog leads again. */
  int leadershipLosses;

  /** Restarts of front ends. */
  int frontEndCrashes;

  CacheModelBudget() {}

  CacheModelBudget(CacheModelBudget other) {
    ticks = other.ticks;
    changes = other.changes;
    unannounced = other.unannounced;
    unknownOutcomes = other.unknownOutcomes;
    renewals = other.renewals;
    misses = other.misses;
    repetitions = other.repetitions;
    catalogCrashes = other.catalogCrashes;
    leadershipLosses = other.leadershipLosses;
    frontEndCrashes = other.frontEndCrashes;
  }

  /**
   * Reads a budget.
   *
   * @param text a list such as {@code ticks=2,changes=1}; the budget has no event of a kind that
   *     the list does not name
   */
  static CacheModelBudget parse(String text) {
    CacheModelBudget budget = new CacheModelBudget();
    for (String part : text.split(",", -1)) {
      String[] event = part.split("=", -1);
      int count = Integer.parseInt(event[1]);
      var _ =
          switch (event[0]) {
            case "ticks" -> budget.ticks(count);
            case "changes" -> budget.changes(count);
            case "unannounced" -> budget.unannounced(count);
            case "unknownOutcomes" -> budget.unknownOutcomes(count);
            case "renewals" -> budget.renewals(count);
            case "misses" -> budget.misses(count);
            case "repetitions" -> budget.repetitions(count);
            case "catalogCrashes" -> budget.catalogCrashes(count);
            case "leadershipLosses" -> budget.leadershipLosses(count);
            case "frontEndCrashes" -> budget.frontEndCrashes(count);
            default -> throw new IllegalArgumentException("there is no event " + event[0]);
          };
    }
    return budget;
  }

  /** Whether every run within the other budget is also a run within this one. */
  boolean includes(CacheModelBudget other) {
    return ticks >= other.ticks
        && changes >= other.changes
        && unannounced >= other.unannounced
        && unknownOutcomes >= other.unknownOutcomes
        && renewals >= other.renewals
        && misses >= other.misses
        && repetitions >= other.repetitions
        && catalogCrashes >= other.catalogCrashes
        && leadershipLosses >= other.leadershipLosses
        && frontEndCrashes >= other.frontEndCrashes;
  }

  CacheModelBudget ticks(int count) {
    ticks = count;
    return this;
  }

  CacheModelBudget changes(int count) {
    changes = count;
    return this;
  }

  CacheModelBudget unannounced(int count) {
    unannounced = count;
    return this;
  }

  CacheModelBudget unknownOutcomes(int count) {
    unknownOutcomes = count;
    return this;
  }

  CacheModelBudget renewals(int count) {
    renewals = count;
    return this;
  }

  CacheModelBudget misses(int count) {
    misses = count;
    return this;
  }

  CacheModelBudget repetitions(int count) {
    repetitions = count;
    return this;
  }

  CacheModelBudget catalogCrashes(int count) {
    catalogCrashes = count;
    return this;
  }

  CacheModelBudget leadershipLosses(int count) {
    leadershipLosses = count;
    return this;
  }

  CacheModelBudget frontEndCrashes(int count) {
    frontEndCrashes = count;
    return this;
  }
}
