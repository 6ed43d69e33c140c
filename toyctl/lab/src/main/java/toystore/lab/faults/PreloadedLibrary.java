package toystore.lab.faults;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Compiles the C files of this package to shared libraries, which processes load with {@code
 * LD_PRELOAD}.
 */
public final class PreloadedLibrary {
  private static final String COMPILER = "gcc";

  private PreloadedLibrary() {}

  /** Returns whether this machine can compile and load the libraries. */
  public static boolean isSupported() {
    return System.getProperty("os.name").equals("Linux") && ExternalProgram.exists(COMPILER);
  }

  /**
   * Compiles a library. Any number of processes can load it.
   *
   * @param name the name of the source file, without {@code .c}
   * @param directory where to write the library
   */
  public static Path compile(String name, Path directory) throws IOException, InterruptedException {
    String fileName = name + ".c";
    Path source = directory.resolve(fileName);
    Path library = directory.resolve(name + ".so");
    try (InputStream in = PreloadedLibrary.class.getResourceAsStream(fileName)) {
      if (in == null) {
        throw new IOException(fileName + " is missing from the distribution");
      }
      Files.write(source, in.readAllBytes());
    }
    ExternalProgram.run(
        COMPILER, "-shared", "-fPIC", "-O2", "-o", library.toString(), source.toString(), "-ldl");
    return library;
  }
}
