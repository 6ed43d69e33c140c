package toystore.backup;

import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** Signals that a place for backups contains none. */
public final class NoBackupException extends ToyctlException {
  private static final long serialVersionUID = 1L;

  NoBackupException(String why, String remedy) {
    super(ExitCode.USAGE, "no backup", why, remedy);
  }
}
