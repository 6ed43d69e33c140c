package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import toystore.toyctl.cluster.datadir.RunFiles;

/**
 * Finds the nodes of this host that still run old code, because they were started before the latest
 * build of the jars.
 */
public final class EarlierBuild {
  private EarlierBuild() {}

  /**
   * Returns one warning that lists the nodes with old code, or an empty list if there are no such
   * nodes.
   */
  public static List<String> warnings(Distribution distribution, Path data) {
    RunFiles runs = new RunFiles(data);
    List<String> earlier = new ArrayList<>();
    try {
      long built = builtAt(distribution.lib());
      for (String node : runs.nodes()) {
        if (runs.writtenAt(node) < built && runs.process(node).isPresent()) {
          earlier.add(node);
        }
      }
    } catch (IOException _) {
      // A build is currently replacing the jars, or a node is stopping.
      return List.of();
    }
    return earlier.isEmpty()
        ? List.of()
        : List.of(
            "an earlier build still runs on "
                + String.join(", ", earlier)
                + "; run 'toyctl restart --rolling'");
  }

  /**
   * Returns the time of the latest build that changed the code, in milliseconds since 1970.
   *
   * <p>The modification times of the jars are useless, because {@code bin/toyctl} resets them to a
   * fixed date. So this method uses the time of the directory {@code lib}, which every build
   * replaces. To ignore a rebuild of unchanged sources, it uses the time of the checksum file
   * {@code sources} if that is earlier. A build rewrites this file only if the sources have
   * changed. An unpacked distribution archive has no such file.
   *
   * <p>Returns 0 if the build time is in the future. Otherwise even a node that has just been
   * restarted would look older than the build, and the user could not get rid of the warning.
   */
  private static long builtAt(Path lib) throws IOException {
    // Use ctime, because copying a directory can preserve its modification time, but not its ctime.
    long built = ((FileTime) Files.getAttribute(lib, "unix:ctime")).toMillis();
    Path sources = lib.resolveSibling("sources");
    if (Files.exists(sources)) {
      built = Math.min(built, Files.getLastModifiedTime(sources).toMillis());
    }
    return built > System.currentTimeMillis() ? 0 : built;
  }
}
