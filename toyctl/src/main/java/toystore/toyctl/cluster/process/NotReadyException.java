package toystore.toyctl.cluster.process;

import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** Signals that nodes were started, but were not ready at the deadline. */
public final class NotReadyException extends ToyctlException {
  private static final long serialVersionUID = 1L;

  private final String reasons;

  NotReadyException(String what, String reasons, String remedy) {
    super(ExitCode.TIMED_OUT, what, reasons + "; the started nodes continue to run", remedy);
    this.reasons = reasons;
  }

  /** Returns a text that lists the nodes that are not ready, and what each of them waits for. */
  public String reasons() {
    return reasons;
  }
}
