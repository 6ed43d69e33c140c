package toystore.tests.support.conformance;

import static org.assertj.core.api.Assertions.assertThat;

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

  /** Fails unless the log files of a member are damaged, and returns the reason. */
  public static String damage(TestGroup group, int member) {
    Object found = read(group, member);
    assertThat(found).isInstanceOf(CheckedLogFiles.Damaged.class);
    return ((CheckedLogFiles.Damaged) found).reason();
  }
}
