package toystore.toyctl.cluster.doctor;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import toystore.toyctl.cluster.ShellWord;

/**
 * Collects the files and directories whose POSIX permissions deny a user access to given paths. The
 * check ignores access control lists. It also assumes that the user belongs only to the Unix group
 * that has the user's name.
 */
public final class InaccessiblePaths {
  private final String user;
  private final Set<Path> closed = new TreeSet<>();

  public InaccessiblePaths(String user) {
    this.user = user;
  }

  public static boolean isUser(String name) throws IOException {
    try {
      var _ = FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(name);
      return true;
    } catch (UserPrincipalNotFoundException _) {
      return false;
    }
  }

  /**
   * Checks that the user can read this file or list this directory. Does nothing if the path does
   * not exist.
   */
  public void checkReadable(Path path) throws IOException {
    if (Files.exists(path)) {
      checkReachable(path);
      require(path.toRealPath(), Files.isDirectory(path) ? "r.x" : "r..");
    }
  }

  /** Checks that the user can enter all directories above this path. */
  public void checkReachable(Path path) throws IOException {
    for (Path above = path.toRealPath().getParent(); above != null; above = above.getParent()) {
      require(above, "..x");
    }
  }

  private void require(Path path, String pattern) throws IOException {
    PosixFileAttributes file = Files.readAttributes(path, PosixFileAttributes.class);
    boolean owns =
        user.equals(file.owner().getName())
            || user.equals(Files.getAttribute(path, "unix:uid").toString());
    int from = owns ? 0 : user.equals(file.group().getName()) ? 3 : 6;
    String granted = PosixFilePermissions.toString(file.permissions()).substring(from, from + 3);
    if (!user.matches("root|0") && !granted.matches(pattern)) {
      closed.add(path);
    }
  }

  /**
   * Returns the paths that have failed a check, separated by spaces, or an empty string if all have
   * passed.
   */
  public String list() {
    return closed.stream().map(ShellWord::quoted).collect(Collectors.joining(" "));
  }
}
