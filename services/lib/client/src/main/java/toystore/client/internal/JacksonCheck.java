package toystore.client.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import tools.jackson.databind.cfg.PackageVersion;
import toystore.protocol.api.Restore;

/**
 * Checks that the Jackson libraries on the program's class path work, before the client sends
 * anything. Jackson 2 and Jackson 3 share the library {@code jackson-annotations}, so a framework
 * with Jackson 2 can choose a version of it that is too old for Jackson 3. The client could then
 * send a purchase, and fail when it reads the answer.
 */
public final class JacksonCheck {
  private JacksonCheck() {}

  /**
   * Writes a sample record as JSON and reads it back.
   *
   * @throws IllegalStateException if that fails; the message says which dependency the program has
   *     to update
   */
  public static void run() {
    try {
      ApiJson.read(ApiJson.tree(ApiJson.write(new Restore(0, 0))), Restore.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (LinkageError e) {
      // Jackson 3.0 needs jackson-annotations 2.20, Jackson 3.1 needs 2.21, and so on.
      throw new IllegalStateException(
          "Jackson %s needs com.fasterxml.jackson.core:jackson-annotations 2.%d or later; set that version in the dependency management of your build"
              .formatted(PackageVersion.VERSION, 20 + PackageVersion.VERSION.getMinorVersion()),
          e);
    }
  }
}
