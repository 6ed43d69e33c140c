package toystore.db.storage;

/**
 * Signals that an H2 file is damaged, so that no row in the file can be trusted. The file must be
 * quarantined, and rebuilt from the Raft log or from another replica.
 */
public final class DamagedFileException extends StorageException {
  private static final long serialVersionUID = 1L;

  public DamagedFileException(String message, Throwable cause) {
    super(message, cause);
  }

  public DamagedFileException(String message) {
    super(message);
  }
}
