package toystore.backup;

import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** Signals that a directory or a bucket contains no backup. */
public final class NoBackupException extends ToyctlException {
  private static final long serialVersionUID = 1L;

  NoBackupException(String why, String remedy) {
    super(ExitCode.USAGE, "no backup", why, remedy);
  }
}
