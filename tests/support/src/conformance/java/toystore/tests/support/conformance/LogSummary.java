package toystore.tests.support.conformance;

import toystore.db.log.CheckedLogFiles;

/** The term and the first and last index of intact log files, as a value that tests can compare. */
public record LogSummary(long term, long firstIndex, long lastIndex) {
  /**
   * Opens the log files of a member and returns their summary. If they are not intact, returns the
   * {@link CheckedLogFiles} instead.
   */
  public static Object read(TestGroup group, int member) {
    CheckedLogFiles files =
        group.engine().open(group.asMember(member), group.raftDirectory(member));
    return files instanceof CheckedLogFiles.Intact intact
        ? new LogSummary(intact.currentTerm(), intact.firstIndex(), intact.lastIndex())
        : files;
  }
}
