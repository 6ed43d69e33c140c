package toystore.lab.simulation;

import toystore.lab.simulation.LocalState.Field;

/** Checks the safety properties of Raft (figure 3) in each state of an {@link ExhaustiveSearch}. */
final class GroupChecker {
  private final LocalStates states;

  GroupChecker(LocalStates states) {
    this.states = states;
  }

  /**
   * Adds the entries that have just been committed to the state. Checks that no member knows
   * another entry to be committed.
   */
  void addCommitted(GroupState group) {
    for (int id : group.local) {
      long member = states.state(id);
      int log = Field.LOG.of(member);
      int committed = Field.COMMIT.of(member);
      require(committed <= LocalState.length(log), "a member commits entries that it lacks", group);
      int shared = Math.min(committed, LocalState.length(group.committed));
      require(
          LocalState.prefix(log, shared) == LocalState.prefix(group.committed, shared),
          "two members commit different entries",
          group);
      if (committed > shared) {
        group.committed = LocalState.prefix(log, committed);
      }
    }
  }

  /** Checks the other properties. */
  void check(GroupState group) {
    checkLogMatching(group);
    checkDurability(group);
    checkLeaderCompleteness(group);
  }

  private void checkLogMatching(GroupState group) {
    for (int i = 0; i < GroupState.MEMBERS; i++) {
      int one = Field.LOG.of(states.state(group.local[i]));
      int other = Field.LOG.of(states.state(group.local[(i + 1) % GroupState.MEMBERS]));
      boolean equal = false;
      for (int index = LocalState.MAX_ENTRIES - 1; index >= 0; index--) {
        int term = LocalState.termAt(one, index);
        boolean same = term == LocalState.termAt(other, index);
        require(same || !equal, "two logs agree after an entry in which they differ", group);
        equal |= same && term > 0;
      }
    }
  }

  /** Checks that all committed entries would survive a crash of all members. */
  private void checkDurability(GroupState group) {
    int entries = LocalState.length(group.committed);
    int count = 0;
    for (int id : group.local) {
      long member = states.state(id);
      if (Field.SYNCED.of(member) >= entries && hasCommitted(Field.LOG.of(member), group)) {
        count++;
      }
    }
    require(2 * count > GroupState.MEMBERS, "a minority has a committed entry durably", group);
  }

  /**
   * Checks that the leader of the latest term has all committed entries. A leader of an earlier
   * term may lack entries that the latest leader has committed. Also checks that the next election
   * would not change this, whoever wins it. So the search need not continue up to that election.
   */
  private void checkLeaderCompleteness(GroupState group) {
    for (int term = GroupState.MAX_TERM; term > 0; term--) {
      GroupState.Term latest = group.term(term);
      if (latest.leader > 0) {
        require(hasCommitted(latest.log, group), "a leader lacks a committed entry", group);
        break;
      }
    }
    for (int candidate : group.local) {
      int log = Field.LOG.of(states.state(candidate));
      if (!hasCommitted(log, group)) {
        int votes = 0;
        for (int voter : group.local) {
          if (lastPosition(log) >= lastPosition(Field.LOG.of(states.state(voter)))) {
            votes++;
          }
        }
        require(
            2 * votes < GroupState.MEMBERS,
            "a member without a committed entry can win the next election",
            group);
      }
    }
  }

  private static boolean hasCommitted(int log, GroupState group) {
    return LocalState.prefix(log, LocalState.length(group.committed)) == group.committed;
  }

  /** Orders logs as voters do: by the last term, then by the length (§5.4.1). */
  private static int lastPosition(int log) {
    int entries = LocalState.length(log);
    return 4 * LocalState.termAt(log, entries - 1) + entries;
  }

  void require(boolean condition, String message, GroupState group) {
    if (!condition) {
      throw new AssertionError(message + ": " + describe(group));
    }
  }

  private String describe(GroupState group) {
    StringBuilder text = new StringBuilder();
    for (int id : group.local) {
      text.append("\n  ");
      for (Field field : Field.values()) {
        int value = field.of(states.state(id));
        text.append(field).append('=');
        text.append(field == Field.LOG ? Integer.toString(value, 4) : value).append(' ');
      }
    }
    return text + "\n  committed " + Integer.toString(group.committed, 4);
  }
}
