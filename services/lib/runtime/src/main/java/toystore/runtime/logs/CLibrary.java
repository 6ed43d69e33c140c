package toystore.runtime.logs;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/**
 * Calls the C library functions that redirect and inspect the standard output of this process. Java
 * has no API for these operations.
 */
public final class CLibrary {
  /** The flags {@code O_WRONLY | O_APPEND}, whose value differs between Linux and macOS. */
  private static final int APPEND = System.getProperty("os.name").equals("Linux") ? 0x401 : 0x9;

  private static final MethodHandle OPEN =
      function("open", ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
  private static final MethodHandle DUP2 =
      function("dup2", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
  private static final MethodHandle CLOSE = function("close", ValueLayout.JAVA_INT);
  private static final MethodHandle POLL =
      function("poll", ValueLayout.ADDRESS, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT);

  private static final short POLLOUT = 0x4;
  private static final short POLLERR_OR_HUP = 0x18;

  private CLibrary() {}

  @SuppressWarnings("restricted") // toyctl gives native access to the processes that it starts
  private static MethodHandle function(String name, ValueLayout... parameters) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name),
        FunctionDescriptor.of(ValueLayout.JAVA_INT, parameters));
  }

  /** Opens an existing file, so that each write appends to the file. Returns the descriptor. */
  static int open(Path file) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment path = arena.allocateFrom(file.toString());
      return check("open", (int) OPEN.invokeExact(path, APPEND));
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  /** Makes the descriptor {@code target} refer to the same file as {@code source}. */
  static void redirect(int source, int target) throws IOException {
    try {
      var _ = check("dup2", (int) DUP2.invokeExact(source, target));
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  static void close(int descriptor) throws IOException {
    try {
      var _ = check("close", (int) CLOSE.invokeExact(descriptor));
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  /**
   * Returns whether the process that reads the standard output has closed its end of the pipe. A
   * failed write would reveal this too, but this method detects it without writing.
   */
  public static boolean hasOutputLostReader() throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      // The layout of struct pollfd is: int fd (1 is the standard output), short events at offset
      // 4, and short revents at offset 6.
      MemorySegment output = arena.allocateFrom(ValueLayout.JAVA_INT, 1, 0);
      output.set(ValueLayout.JAVA_SHORT, 4, POLLOUT);
      return (int) POLL.invokeExact(output, 1L, 0) > 0
          && (output.get(ValueLayout.JAVA_SHORT, 6) & POLLERR_OR_HUP) != 0;
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  private static int check(String function, int result) throws IOException {
    if (result < 0) {
      throw new IOException("the function " + function + " of the C library failed");
    }
    return result;
  }

  private static IOException failure(Throwable e) {
    return e instanceof IOException known ? known : new IOException("a call of C code failed", e);
  }
}
