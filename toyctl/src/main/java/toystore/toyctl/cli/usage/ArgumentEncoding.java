package toystore.toyctl.cli.usage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Refuses arguments that the JVM could not decode. It replaces their bytes with U+FFFD, so two
 * customers, names or files would become one.
 */
final class ArgumentEncoding {
  private static final char REPLACEMENT = '\ufffd';

  private ArgumentEncoding() {}

  static void check(List<String> arguments) {
    for (String argument : arguments) {
      if (argument.indexOf(REPLACEMENT) >= 0 && !wasTyped(argument)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            TextTable.printable(argument),
            "this argument is not valid UTF-8, or Java runs in a locale without UTF-8; nothing was done. Set the terminal or the script to UTF-8",
            "locale -a   # must list C.UTF-8, or on macOS en_US.UTF-8");
      }
    }
  }

  /** A stored name can contain the replacement itself. Only Linux shows the original bytes. */
  private static boolean wasTyped(String argument) {
    try {
      return Files.readString(Path.of("/proc/self/cmdline"), ISO_8859_1)
          .contains("\0" + new String(argument.getBytes(UTF_8), ISO_8859_1) + "\0");
    } catch (IOException _) {
      return false;
    }
  }
}
