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

  /** The number of full log files that fit into {@code maxBytes}. */
  private static final int FILES = 8;

  /** Returns the size at which a log file is full and is rotated. */
  public long fileBytes() {
    return maxBytes / FILES;
  }
}
