package toystore.client.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import tools.jackson.databind.cfg.PackageVersion;
import toystore.protocol.api.Restore;

/**
 * Checks that the shop's Jackson works before the client sends anything. Jackson 2 and Jackson 3
 * share the library {@code jackson-annotations}, so a framework with Jackson 2 can choose a version
 * that is too old. The client could then send a purchase, and fail when it reads the answer.
 */
public final class JacksonCheck {
  private JacksonCheck() {}

  /**
   * Writes and reads a record.
   *
   * @throws IllegalStateException if that fails; the message says what the shop has to change
   */
  public static void run() {
    try {
      ApiJson.read(ApiJson.tree(ApiJson.write(new Restore(0, 0))), Restore.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (LinkageError e) {
      // Jackson 3.0 was released with the annotations 2.20, Jackson 3.1 with 2.21, and so on.
      throw new IllegalStateException(
          "Jackson %s needs com.fasterxml.jackson.core:jackson-annotations 2.%d or later; set that version in the dependency management of your build"
              .formatted(PackageVersion.VERSION, 20 + PackageVersion.VERSION.getMinorVersion()),
          e);
    }
  }
}
