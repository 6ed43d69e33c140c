package toystore.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** The directory of the setting {@code security.proxy-sockets}. */
public record SocketDirectory(Path path) {
  private static final int WRITABLE_BY_OTHERS = 0b000_010_010;

  /** In such a directory, like /tmp, users can replace only their own files. */
  private static final int STICKY = 0b1_000_000_000;

  /**
   * Creates the directory if it is missing, so that the proxy can enter it.
   *
   * @throws ConfigException if it has a {@link #flaw}
   */
  public Path create() throws IOException {
    Optional<String> flaw = flaw();
    if (flaw.isPresent()) {
      throw new ConfigException(flaw.get());
    }
    if (Files.notExists(path)) {
      // Another front end of this host can create it at the same moment.
      Files.setPosixFilePermissions(
          Files.createDirectories(path), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    return path;
  }

  /** Why no socket may be created here, if there is a reason. */
  public Optional<String> flaw() throws IOException {
    boolean exists = Files.exists(path);
    Path nearest = exists ? path : path.getParent();
    if (nearest == null || !Files.isDirectory(nearest)) {
      return Optional.of(
          "security.proxy-sockets: "
              + nearest
              + " is no directory; create it, or name another one");
    }
    Path real = nearest.toRealPath();
    for (Path each = real; each != null; each = each.getParent()) {
      int mode = (int) Files.getAttribute(each, "unix:mode");
      boolean holdsSockets = exists && each.equals(real);
      if ((mode & WRITABLE_BY_OTHERS) != 0 && (holdsSockets || (mode & STICKY) == 0)) {
        return Optional.of(
            "security.proxy-sockets: other users may write to "
                + each
                + ", so they could take the front end's place; name another directory, or forbid it with chmod go-w");
      }
    }
    return Optional.empty();
  }
}
