package toystore.node;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Halts a node when the {@code toyctl run} command that started it is killed. That command keeps
 * the node's standard input open, so the end of the input shows that the command was killed. The
 * node halts instead of stopping in an orderly way, because a user who kills the command intends to
 * crash the node.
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
      // Treat a failure to read the input like the end of the input.
    }
    ProcessExit.print("the command that ran it in a terminal was killed");
    Runtime.getRuntime().halt(ProcessExit.FAILED);
  }
}
