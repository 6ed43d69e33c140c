package toystore.toyctl.cli.context;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * Ends the process of a command without delay. {@link System#exit} waits for 300 ms if any thread
 * is in native code. After most commands, threads of the JDK are: they wait for sockets, or for the
 * end of the nodes that the command has started.
 */
public final class ImmediateExit {
  private ImmediateExit() {}

  /**
   * Ends the process. Runs no shutdown hook, so the command must have closed and flushed
   * everything. If a signal is already ending the process, its hooks complete and decide the exit
   * code.
   */
  public static void exit(int code) {
    if (ImmediateExit.class.getModule().isNativeAccessEnabled() && !isEnding()) {
      try {
        exitFunction().invokeExact(code);
      } catch (Throwable e) {
        System.getLogger(ImmediateExit.class.getName())
            .log(System.Logger.Level.DEBUG, "this system has no function _exit", e);
      }
    }
    System.exit(code);
  }

  /** Loads the classes that {@link #exit} needs, so that a start-up cache contains them. */
  public static void prepare() {
    var _ = exitFunction();
  }

  @SuppressWarnings("restricted") // bin/toyctl allows native access
  private static MethodHandle exitFunction() {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow("_exit"),
        FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT));
  }

  private static boolean isEnding() {
    try {
      // This thread is no hook. The call only serves to fail during a shutdown.
      return Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
    } catch (IllegalStateException _) {
      return true;
    }
  }
}
