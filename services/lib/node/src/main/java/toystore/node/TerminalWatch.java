package toystore.node;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Ends a node with the command {@code toyctl run} that has started it. That command keeps the
 * node's standard input open, so the input ends only if the command is killed. Whoever kills the
 * command means to crash the node.
 */
final class TerminalWatch {
  /** {@code toyctl run} sets this environment variable. */
  private static final String ATTACHED = "TOYCTL_ATTACHED";

  private TerminalWatch() {}

  static void start() {
    if (System.getenv(ATTACHED) != null) {
      Thread.ofPlatform().daemon().name("terminal").start(TerminalWatch::haltAtEndOfInput);
    }
  }

  private static void haltAtEndOfInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException _) {
      // The input is gone, which is the same as its end.
    }
    ProcessExit.print("the command that ran it in a terminal was killed");
    Runtime.getRuntime().halt(ProcessExit.FAILED);
  }
}
