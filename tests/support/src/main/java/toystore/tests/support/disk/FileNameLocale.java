package toystore.tests.support.disk;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.Charset;

/**
 * Skips tests whose file names the JVM cannot encode. The locale determines which characters the
 * JVM accepts in a path. In the POSIX locale, the JVM accepts only ASCII.
 */
public final class FileNameLocale {
  private FileNameLocale() {}

  /** Skips the test unless a path can contain each character of this text. */
  public static void assumeCanEncode(String text) {
    assumeTrue(
        Charset.forName(System.getProperty("sun.jnu.encoding")).newEncoder().canEncode(text),
        "needs a locale with UTF-8");
  }
}
