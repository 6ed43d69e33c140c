package toystore.runtime.notes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import toystore.settings.Founding;
import toystore.settings.RecoveryFiles;
import toystore.settings.RememberedSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * Builds the shell commands that error messages suggest for repairing a damaged replica or store.
 * Each command line includes the preparatory steps, such as stopping nodes, without which the
 * repair command would refuse to run. Messages print a command line inside single quotes, so paths
 * are escaped with backslashes instead of being quoted.
 *
 * <p>There are two kinds of repair. A <em>heal</em> ({@code toyctl heal}) repairs one replica from
 * the data that the replica's group still has. A <em>restore</em> replaces the data with those of a
 * backup.
 */
public record Rescues(StoreConfig config, Path data) {
  /** The advice in the error message of a replica whose files are beyond repair. */
  public static final String RESTORE = "Restore a backup";

  /** The advice in the error message of a heal that cannot use the chosen backup. */
  public static final String OTHER_BACKUP =
      "Choose another backup with --dir or --backup, or heal without one with --no-backup";

  /**
   * Returns whether the store has exactly one order replica and one catalog replica, and both are
   * on the same host. In such a store, {@code toyctl heal} always heals both replicas together.
   */
  public boolean healsBothGroups() {
    List<Node> replicas =
        config.nodes().stream().filter(node -> node.role() != Role.FRONTEND).toList();
    return replicas.size() == 2 && replicas.getFirst().host().equals(replicas.getLast().host());
  }

  /**
   * Returns whether {@code toyctl heal} refuses to repair this replica, so that the operator must
   * back up and restore the whole store instead.
   *
   * <p>That is the case if the replica is the store's only order replica, and the catalog has
   * several replicas or is on another host. Healing the only order replica includes correcting the
   * catalog's stock, and a heal can correct only a single catalog replica on the same host.
   */
  public boolean needsBackupAndRestore(Node replica) {
    return config.nodes(Role.ORDER).equals(List.of(replica)) && !healsBothGroups();
  }

  /** Returns the command line that repairs a replica from the data that its group still has. */
  public String heal(Node replica) {
    if (needsBackupAndRestore(replica)) {
      return line("toyctl down", "toyctl backup create --stopped", replaceStore());
    }
    return line(startOthers(replica.role(), replica), "toyctl heal " + replica.name());
  }

  /**
   * Checks whether the directory of any replica contains the Raft logs of several histories.
   * Returns an error message that lists the affected replicas and the commands that fix the
   * problem, or empty if no replica is affected.
   */
  public Optional<String> mixedHistories() {
    List<Node> mixed =
        Stream.concat(config.replicas().stream(), config.topology().changes().lostNodes().stream())
            .filter(node -> logsOf(node).size() > 1)
            .toList();
    if (mixed.isEmpty()) {
      return Optional.empty();
    }
    Node first = mixed.getFirst();
    boolean heals = mixed.size() == 1 && config.nodes(first.role()).size() > 1;
    return Optional.of(
        mixed.stream()
                .map(node -> node.name() + " has the logs " + logsOf(node))
                .collect(Collectors.joining(", and "))
            + ". They belong to different histories, as after a copy of one data directory over"
            + " another. The other files are mixed too, so deleting one log does not help. "
            + (heals
                ? "Fetch the data of the other replicas: '"
                    + line(moveAside(data.resolve(first.name())), heal(first))
                    + "'"
                : "Run '"
                    + line("toyctl down", moveAside(data))
                    + "'. Then put one whole copy in its place, or restore a backup"));
  }

  /**
   * Returns the group ids of the Raft logs in a replica's directory. Returns an empty list if the
   * directory cannot be read, because the replica reports that error itself.
   */
  public List<String> logsOf(Node replica) {
    String[] names = data.resolve(replica.name()).resolve("raft").toFile().list();
    return names == null
        ? List.of()
        : Stream.of(names).filter(name -> name.matches(Founding.ID)).sorted().toList();
  }

  /**
   * Returns the advice for repairing a replica that is the only member of its group, and whose own
   * files are too damaged for a heal without a backup. If possible, the advice is a heal that takes
   * the old rows from a backup and keeps the replica's newer rows. Otherwise the advice is to
   * restore a backup.
   */
  public String backupAdvice(Node replica) {
    Path home = data.resolve(replica.name());
    return replica.role() == Role.ORDER
            && healsBothGroups()
            && Stream.of("raft", "orders.mv.db").map(home::resolve).anyMatch(Files::exists)
        ? "Take the old rows from a backup, and keep the later ones that are left: '"
            + heal(replica)
            + "'"
        : RESTORE + ": '" + restore(replica) + "'";
  }

  /**
   * Returns the command line that restores a group's only replica from a backup. The existing files
   * are renamed, not deleted.
   */
  public String restore(Node replica) {
    String replace =
        replica.role() == Role.ORDER
            ? line("toyctl down", replaceStore())
            : replaceCatalog(replica);
    String from = backupDirectory();
    // Check the backup first, so that no file is moved unless the backup can be restored.
    return line("toyctl backup check --dir " + from, replace + " --dir " + from);
  }

  /**
   * Returns the command line for a store that is still running although its files were deleted. It
   * backs up all data that the running nodes still have, and then restores the store from that
   * backup.
   */
  public String saveAndReplace() {
    return line(
        "toyctl backup create",
        "toyctl down",
        Files.exists(data, LinkOption.NOFOLLOW_LINKS) ? moveAside(data) : "",
        "toyctl backup restore",
        "toyctl up",
        "toyctl verify");
  }

  /**
   * Returns the command line that stops a store on a single host, backs up its current data, and
   * then restores the store from a different backup.
   *
   * @param targetOptions the options of {@code backup create} that select the target
   * @param restorePointOptions the options of {@code backup restore} that select the restore point
   */
  public String saveAndRestore(String targetOptions, String restorePointOptions) {
    return line(
        "toyctl down",
        "toyctl backup create --stopped " + targetOptions,
        replaceStore() + " " + restorePointOptions,
        "toyctl up");
  }

  /**
   * Returns the target of the last backup as the value for {@code --dir}. If no backup is recorded,
   * returns a placeholder that the operator has to fill in.
   */
  private String backupDirectory() {
    String last = BackupState.read(data).create().target();
    return last == null
        ? "BACKUP_DIRECTORY"
        : shellEscape(last) + (last.startsWith("s3://") ? " --credentials FILE" : "");
  }

  private String replaceCatalog(Node catalog) {
    List<String> process =
        config.nodes().stream()
            .filter(node ->
                config.jvm().oneProcess()
                    ? node.host().equals(catalog.host())
                    : node.equals(catalog))
            .map(Node::name)
            .toList();
    return line(
        "toyctl stop " + String.join(" ", process),
        startOthers(Role.ORDER, catalog),
        moveAside(data.resolve(catalog.name())),
        "toyctl backup restore --catalog");
  }

  /**
   * Returns the command line that completes an interrupted {@code toyctl recover} or {@code toyctl
   * heal}.
   */
  public String resume() {
    return new RecoveryFiles(data).isHeal()
        ? heal(config.nodes(Role.ORDER).getFirst())
        : "toyctl recover";
  }

  private String replaceStore() {
    Path settings = RememberedSettings.file(data);
    boolean stays = settings != null && !absolute(settings).startsWith(absolute(data));
    return line(moveAside(data), "toyctl backup restore")
        // A settings file outside the data directory is not moved aside. Pass that file to the
        // restore, which then uses it instead of the settings in the backup. The file might not set
        // the port base (the number from which all ports are derived), so pass the port base too.
        + (stays
            ? " --config "
                + shellEscape(String.valueOf(settings))
                + " --port-base "
                + config.portBase()
            : "");
  }

  private String startOthers(Role role, Node replica) {
    List<String> names =
        config.nodes(role).reversed().stream()
            .filter(node -> !node.equals(replica) && node.host().equals(replica.host()))
            .map(Node::name)
            .toList();
    return names.isEmpty() ? "" : "toyctl start " + String.join(" ", names);
  }

  /**
   * Joins commands with {@code &&}, so that the shell stops at the first failure. Skips empty
   * commands.
   */
  private static String line(String... commands) {
    return String.join(" && ", Stream.of(commands).filter(command -> !command.isEmpty()).toList());
  }

  /**
   * Returns the command that renames a file or directory to an unused name such as {@code
   * data.old}. A mount point cannot be renamed, so the command moves its content instead.
   */
  public static String moveAside(Path path) {
    String from = absolute(path).toString();
    String to = from + ".old";
    for (int number = 2; Files.exists(Path.of(to)); number++) {
      to = from + ".old" + number;
    }
    return isMountPoint(absolute(path))
        ? "mkdir " + shellEscape(to) + " && mv " + shellEscape(from) + "/* " + shellEscape(to)
        : "mv " + shellEscape(from) + " " + shellEscape(to);
  }

  private static boolean isMountPoint(Path path) {
    try {
      return Files.isDirectory(path)
          && !Files.getFileStore(path).equals(Files.getFileStore(path.resolveSibling("")));
    } catch (IOException _) {
      return false;
    }
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /**
   * Escapes a text with backslashes, so that a shell reads it as one word. Quotes cannot be used,
   * because messages print the whole command line inside single quotes.
   */
  public static String shellEscape(String text) {
    return text.replaceAll("[^\\p{L}\\p{N}_@%+=:,./-]", "\\\\$0");
  }
}
