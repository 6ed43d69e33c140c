package toystore.settings;

/**
 * The settings in the section {@code logs}.
 *
 * @param maxBytes the largest total size of the log files of one process
 * @param requests whether nodes log each request
 */
public record LogFileSettings(int maxBytes, boolean requests) {
  /** The smallest allowed value of {@code maxBytes}. */
  public static final int SMALLEST = 65_536;

  /** The total size of the log files is this number of times the size of a full file. */
  private static final int FILES = 8;

  /** The size at which a process continues its log in a new file. */
  public long fileBytes() {
    return maxBytes / FILES;
  }
}
