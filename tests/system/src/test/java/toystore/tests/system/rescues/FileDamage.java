package toystore.tests.system.rescues;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import toystore.db.log.files.DurableFiles;

/** What can happen to a stored file. */
enum FileDamage {
  MISSING,
  CUT_SHORT,
  ONE_BIT;

  /**
   * Damages a file in the middle of its content, which excludes reserved space.
   *
   * @param text if not empty, the bit flips in each copy of this text instead, because most of an
   *     H2 file is outdated
   */
  void applyTo(Path file, String text) throws IOException {
    if (this == MISSING) {
      assertThat(file).exists();
      DurableFiles.deleteTree(file);
      return;
    }
    byte[] bytes = Files.readAllBytes(file);
    int end = bytes.length;
    while (bytes[end - 1] == 0) {
      end--;
    }
    if (this == CUT_SHORT) {
      bytes = Arrays.copyOf(bytes, end / 2);
    } else if (text.isEmpty()) {
      bytes[end / 2] ^= 1;
    } else {
      String content = new String(bytes, ISO_8859_1);
      assertThat(content.contains(text)).as("%s contains %s", file, text).isTrue();
      bytes =
          content
              .replace(text, (char) (text.charAt(0) ^ 1) + text.substring(1))
              .getBytes(ISO_8859_1);
    }
    Files.write(file, bytes);
  }
}
