package toystore.settings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.Json;

/**
 * Identifies the history to which a replica's data belong. A history is the sequence of a store's
 * changes, and begins with a new store or with a restore. This record is the content of {@code
 * founding.json} in the replica's directory.
 *
 * <p>Each new or restored replica proposes a random id. At the first start, a majority of the group
 * agrees on one of the proposed ids (docs/internals/design/node.md). That id becomes the id of the
 * Raft group and the name of the Raft log's directory.
 *
 * <p>{@code toyctl recover} gives the Raft group a new id, but continues the same history. It
 * therefore leaves this record unchanged, so that {@code id} then differs from the id of the Raft
 * group.
 *
 * @param moment identifies the restore point from which the replica was restored; empty in a new
 *     store
 * @param id the id that this replica proposes, or the agreed id once the group has agreed
 * @param founders the ids that were originally proposed by the replicas that then agreed on {@code
 *     id}; empty until the group has agreed
 */
public record Founding(String moment, UUID id, List<UUID> founders) {
  /**
   * The placeholder for a replica whose history began before release 1.5.0, or whose {@code
   * founding.json} cannot be read.
   */
  public static final Founding UNKNOWN =
      new Founding("unknown", new UUID(0, 0), List.of(new UUID(0, 0)));

  /**
   * A regular expression for the id of a group, as it appears in the name of a Raft log's
   * directory.
   */
  public static final String ID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

  private static final String FILE = "founding.json";

  public Founding {
    founders = List.copyOf(founders);
  }

  /**
   * Returns the record for a replica that has not joined a group yet. It proposes a new random id.
   */
  public static Founding proposed(String moment) {
    return new Founding(moment, UUID.randomUUID(), List.of());
  }

  public boolean agreed() {
    return !founders.isEmpty();
  }

  public boolean restored() {
    return !moment.isEmpty();
  }

  /**
   * Returns whether this replica's data are a prefix of the given history, so that the replica can
   * take part in that history.
   *
   * <p>If this replica's group has already agreed on an id, that id must be the id of the given
   * history. Otherwise the replica must either be new, or have been restored from the restore point
   * at which the given history began.
   */
  public boolean isPrefixOf(Founding history) {
    return agreed() ? id.equals(history.id) : !restored() || moment.equals(history.moment);
  }

  /**
   * Reads the record from the directory of a node. Returns {@link #UNKNOWN} if the file is missing
   * or unreadable.
   */
  public static Founding read(Path node) {
    try {
      return Json.fromJson(BoundedInput.NOTE.bytes(node.resolve(FILE)), Founding.class);
    } catch (IOException _) {
      // It is safe to start without knowing the history. Replicas of different histories have
      // different Raft group ids, and Raft ignores members with another group id.
      return UNKNOWN;
    }
  }

  public void write(Path node) throws IOException {
    DurableFiles.replace(node.resolve(FILE), Json.toJson(this));
  }
}
