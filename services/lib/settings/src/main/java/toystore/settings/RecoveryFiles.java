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
 * The directory {@code recovery} in a data directory, through which {@code toyctl recover} or
 * {@code heal} and the processes of the replicas talk. While it contains the plan, some logs may
 * belong to the old groups and some to the new ones, so no node starts.
 */
public record RecoveryFiles(Path data) {

  /** What the process of a stopped replica does, as the value of its argument {@code --recover}. */
  public enum Task {
    /** Reports the {@link End} of its files, and changes nothing. */
    INSPECT,
    /** Fails if the replica could not go on alone, or needs the given backup. Moves no file. */
    CHECK,

    /** Builds a new H2 file from the given backup and its own files, or fails and moves no file. */
    REBUILD,
    /**
     * Becomes the only member of a new group. The files are a copy, from which a backup is made.
     */
    COPY,
    /** Becomes the only member of a new group, and tells clients as after a restore. */
    STORE
  }

  /**
   * The last entry in the files of a replica. Raft elects the member whose end is latest.
   *
   * @param applied the index of the last entry in its H2 file
   */
  public record End(long term, long index, long applied) {
    public static final Comparator<End> ORDER =
        Comparator.comparingLong(End::term).thenComparingLong(End::index);

    /**
     * An index up to which no later leader replaces the entries of these stopped replicas. That
     * holds for what one of them has applied. It also holds for what a majority has, if no member
     * has an entry of a later term (figure 8 of the Raft paper).
     *
     * @param wholeGroup whether these are the ends of all members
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
   * What the order replica has, and so what the stock must reflect.
   *
   * @param records the length of the journal
   * @param lastOrderMs when the newest order was placed, or 0 if there is none
   * @param uses by product, unless its newest sale in the journal has taken nothing from a pool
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
   * The mark of a pool that was called off, since the journal's record with this number.
   *
   * @param state null if that record has taken units of the pool, which was therefore open again
   */
  public record Mark(long number, @Nullable CallOffState state, long wallMs) {}

  /** The pools that a product used when the journal's record with this number took units of it. */
  public record Uses(long number, List<PoolUse> pools) {}

  /**
   * The units of one product or pool.
   *
   * @param priceCents the price in its newest order, for a catalog that lacks the product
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

  /** Whether there is a plan that leaves no node behind. */
  public boolean isHeal() {
    try {
      return hasPlan() && plan().lost().isEmpty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Why no node starts while the plan exists. */
  public String unfinished() {
    return isHeal()
        ? "this store may have lost its last changes, and its stock is not corrected yet"
        : "the recovery of this store was interrupted; complete it first";
  }

  /** The nodes that the recovery leaves behind. */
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

  /** What the operator must know. It includes the findings of interrupted attempts. */
  public List<String> warnings() throws IOException {
    return Files.exists(file("warnings"))
        ? read("warnings", Warnings.class).sentences()
        : List.of();
  }

  /** Adds warnings. The processes of the replicas run one after the other. */
  public void warn(List<String> sentences) throws IOException {
    write(
        "warnings",
        new Warnings(Stream.concat(warnings().stream(), sentences.stream()).distinct().toList()));
  }

  /** Lets nodes start again. */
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
