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
 * Refuses arguments that the JVM could not decode. The JVM replaces undecodable bytes with U+FFFD,
 * so two different customers, names or file paths could turn into the same string.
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

  /**
   * Returns whether the raw command line contains exactly this argument, which means that the user
   * really typed U+FFFD. That is legitimate, because a name in the store can contain this
   * character. Only Linux exposes the raw bytes, so the result is false on other systems.
   */
  private static boolean wasTyped(String argument) {
    try {
      return Files.readString(Path.of("/proc/self/cmdline"), ISO_8859_1)
          .contains("\0" + new String(argument.getBytes(UTF_8), ISO_8859_1) + "\0");
    } catch (IOException _) {
      return false;
    }
  }
}
