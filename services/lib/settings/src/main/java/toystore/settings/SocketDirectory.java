package toystore.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * The directory in which front ends open Unix sockets for a reverse proxy (the setting {@code
 * security.proxy-sockets}).
 */
public record SocketDirectory(Path path) {
  private static final int WRITABLE_BY_OTHERS = 0b000_010_010;

  /**
   * The sticky bit of a file mode. In a directory with this bit, such as /tmp, users can delete or
   * rename only their own files.
   */
  private static final int STICKY = 0b1_000_000_000;

  /**
   * Creates the directory if it is missing, with permissions that let the proxy's user access it.
   *
   * @throws ConfigException if {@link #flaw} finds a problem with the directory
   */
  public Path create() throws IOException {
    Optional<String> flaw = flaw();
    if (flaw.isPresent()) {
      throw new ConfigException(flaw.get());
    }
    if (Files.notExists(path)) {
      // Another front end of this host may create the directory at the same time. createDirectories
      // tolerates that.
      Files.setPosixFilePermissions(
          Files.createDirectories(path), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    return path;
  }

  /**
   * Returns why no socket may be created in this directory, or empty if the directory is
   * acceptable. The directory or its parent must exist, and other users must not be able to replace
   * a socket in it.
   */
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
                + ", so they could pose as the front end; name another directory, or forbid it with chmod go-w");
      }
    }
    return Optional.empty();
  }
}
