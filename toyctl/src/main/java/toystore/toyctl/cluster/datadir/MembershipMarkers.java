package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import toystore.db.log.files.BoundedInput;

/**
 * The files in the directory {@code members/} of a data directory. The name of each file is the
 * name of a replica that has been a member of its group.
 */
final class MembershipMarkers {
  private MembershipMarkers() {}

  static Path directory(Path data) {
    return data.resolve("members");
  }

  /**
   * Returns whether the replica's marker file says that the replica is still joining its group.
   * Such a replica must copy the group's data before it can serve requests.
   */
  static boolean isJoining(Path data, String node) {
    try {
      return BoundedInput.NOTE.text(directory(data).resolve(node)).contains("joins its group");
    } catch (IOException _) {
      return false;
    }
  }

  /** The names of all replicas of this host that have been members of their groups, sorted. */
  static List<String> names(Path data) throws IOException {
    Path directory = directory(data);
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    }
  }
}
