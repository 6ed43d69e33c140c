package toystore.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.Json;
import toystore.internal.stored.journal.RestoreEffects;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.PoolUse;

/**
 * The files in the subdirectory {@code recovery} of a data directory. {@code toyctl recover} and
 * {@code toyctl heal} start a process for each stopped replica, and exchange data with these
 * processes through the files.
 *
 * <p>A recovery takes one order replica and one catalog replica, and makes each of them the only
 * member of a new Raft group. The file {@code plan.json} exists while the recovery is in progress.
 * Some Raft logs may then belong to the old groups and some to the new groups, so no node starts
 * while that file exists.
 */
public record RecoveryFiles(Path data) {

  /**
   * A task that toyctl runs on the files of a stopped replica. toyctl starts the replica's process
   * with the task as the value of the argument {@code --recover}.
   */
  public enum Task {
    /** Reports the last Raft log entry of the replica as an {@link End}, and changes nothing. */
    INSPECT,
    /**
     * Checks that the replica could continue as the only member of a group. If toyctl passes a
     * backup with {@code --backup}, checks that the replica's H2 file is intact and contains all
     * rows of that backup. This task moves no file.
     */
    CHECK,

    /**
     * Builds a new H2 file from the replica's own files and from the backup that toyctl passes with
     * {@code --backup}. If the build fails, the replica's files stay where they are.
     */
    REBUILD,
    /**
     * Turns a temporary copy of the replica into the only member of a new group. toyctl uses this
     * to back up a stopped store.
     */
    COPY,
    /**
     * Turns the replica itself, instead of a copy, into the only member of a new group. The journal
     * records this recovery as a restore, so that clients learn that recent changes may be lost.
     */
    STORE
  }

  /**
   * The term and the index of the last Raft log entry in the files of a replica. {@code ORDER}
   * compares these as a Raft election does: the replica with the greatest value is the most up to
   * date.
   *
   * @param applied the index of the last entry that was applied to the replica's H2 file
   */
  public record End(long term, long index, long applied) {
    public static final Comparator<End> ORDER =
        Comparator.comparingLong(End::term).thenComparingLong(End::index);

    /**
     * Returns a Raft log index up to which all entries are final, which means that no later leader
     * can replace them. The index is computed from the last entries of a group's stopped replicas.
     *
     * <p>An entry is final if any replica has applied it. An entry is also final if a majority has
     * it and no member has an entry of a later term (figure 8 of the Raft paper).
     *
     * @param wholeGroup whether {@code ends} contains the last entry of every member. If it is
     *     false, only applied entries are treated as final
     */
    public static long committedIndex(Collection<End> ends, boolean wholeGroup) {
      long applied = ends.stream().mapToLong(End::applied).max().orElse(0);
      if (!wholeGroup) {
        return applied;
      }
      List<End> latestFirst = ends.stream().sorted(ORDER.reversed()).toList();
      End ofMajority = latestFirst.get(latestFirst.size() / 2);
      return ofMajority.term == latestFirst.getFirst().term
          ? Math.max(applied, ofMajority.index)
          : applied;
    }
  }

  /**
   * A summary of all sales that the recovered order replica has recorded. The recovered catalog
   * corrects its stock to match this summary.
   *
   * @param records the number of records in the journal
   * @param lastOrderMs when the newest order was placed, or 0 if there is no order
   * @param uses maps each product to the pools from which the product's newest sale or reservation
   *     in the journal took units. A product is absent if that sale or reservation used no pool
   * @param marks the call-off state of each pool that was ever called off
   */
  public record Sales(
      long orders,
      long records,
      long lastOrderMs,
      Map<String, Units> products,
      Map<String, Units> pools,
      Map<String, Uses> uses,
      Map<String, Mark> marks) {}

  /**
   * The call-off state of a pool, according to the journal.
   *
   * @param number the number of the journal record that has set this state
   * @param state the state of the call-off, or null if the pool was reopened afterwards. The pool
   *     is known to be reopened if a journal record takes units from it after the call-off has
   *     finished
   */
  public record Mark(long number, @Nullable CallOffState state, long wallMs) {}

  /**
   * The pools from which one sale or reservation of a product took units.
   *
   * @param number the number of the journal record of that sale or reservation
   */
  public record Uses(long number, List<PoolUse> pools) {}

  /**
   * The numbers of sold and of reserved units of one product or pool.
   *
   * @param priceCents the unit price in the product's newest order. If the product is missing from
   *     the recovered catalog, the catalog recreates it with this price
   */
  public record Units(long sold, long reserved, long priceCents) {
    public static final Units NONE = new Units(0, 0, 0);

    public Units then(Units later) {
      return new Units(
          sold + later.sold,
          reserved + later.reserved,
          later.priceCents == 0 ? priceCents : later.priceCents);
    }
  }

  private record Warnings(List<String> sentences) {}

  public Path directory() {
    return data.resolve("recovery");
  }

  public boolean hasPlan() {
    return Files.exists(file("plan"));
  }

  /**
   * Returns whether there is an unfinished recovery that {@code toyctl heal} has begun. The plan
   * shows which command has begun a recovery: {@code toyctl recover} removes nodes from the store,
   * and a heal removes no node.
   */
  public boolean isHeal() {
    try {
      return hasPlan() && plan().lost().isEmpty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the message that explains why no node starts while the recovery is unfinished. */
  public String unfinished() {
    return isHeal()
        ? "this store may have lost its last changes, and its stock is not corrected yet"
        : "the recovery of this store was interrupted; complete it first";
  }

  /** Reads the plan of the recovery, which lists the nodes that it removes from the store. */
  public NodeChanges plan() throws IOException {
    return NodeChanges.parse(BoundedInput.NOTE.bytes(file("plan")));
  }

  public void writePlan(NodeChanges plan) throws IOException {
    write("plan", plan);
  }

  public End end(String node) throws IOException {
    return read(node + ".end", End.class);
  }

  public void writeEnd(String node, End end) throws IOException {
    write(node + ".end", end);
  }

  public Sales sales() throws IOException {
    return read("sales", Sales.class);
  }

  public void writeSales(Sales sales) throws IOException {
    write("sales", sales);
  }

  public RestoreEffects effects() throws IOException {
    return read("effects", RestoreEffects.class);
  }

  public void writeEffects(RestoreEffects effects) throws IOException {
    write("effects", effects);
  }

  /**
   * Returns the warnings for the operator, including those from earlier attempts that were
   * interrupted.
   */
  public List<String> warnings() throws IOException {
    return Files.exists(file("warnings"))
        ? read("warnings", Warnings.class).sentences()
        : List.of();
  }

  /**
   * Appends warnings to the file. This needs no lock, because the processes of the replicas run one
   * after the other.
   */
  public void warn(List<String> sentences) throws IOException {
    write(
        "warnings",
        new Warnings(Stream.concat(warnings().stream(), sentences.stream()).distinct().toList()));
  }

  /**
   * Deletes the plan and then all other files of the recovery, which allows nodes to start again.
   */
  public void delete() throws IOException {
    if (Files.deleteIfExists(file("plan"))) {
      DurableFiles.syncDirectory(directory());
    }
    DurableFiles.deleteTree(directory());
  }

  private Path file(String name) {
    return directory().resolve(name + ".json");
  }

  private <T> T read(String name, Class<T> type) throws IOException {
    return Json.fromJson(BoundedInput.NOTE.bytes(file(name)), type);
  }

  private void write(String name, Object content) throws IOException {
    Files.createDirectories(directory());
    DurableFiles.syncDirectory(data);
    DurableFiles.replace(file(name), Json.toJson(content));
  }
}
