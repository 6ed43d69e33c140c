package toystore.replica;

import toystore.db.log.LogPosition;

/** The condition of a member's H2 file, as far as it is known during a start of the member. */
sealed interface DataFileState {
  /** The H2 file does not exist. */
  record Absent() implements DataFileState {}

  /** The H2 file exists and has not been opened yet. */
  record Unopened() implements DataFileState {}

  /**
   * The H2 file is damaged.
   *
   * @param reason a description of the damage
   */
  record Damaged(String reason) implements DataFileState {}

  /**
   * The H2 file is open.
   *
   * @param applied the log position of the last entry whose changes the file contains
   * @param installed the log position that the file had reached when rows were last fetched from
   *     another member
   */
  record Open(LogPosition applied, LogPosition installed) implements DataFileState {}
}
