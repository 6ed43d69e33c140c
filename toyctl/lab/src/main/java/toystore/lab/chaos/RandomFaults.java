package toystore.lab.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import toystore.lab.faults.BusyNeighboursFault;
import toystore.lab.faults.Fault;
import toystore.lab.faults.ResourceLimitFault;
import toystore.lab.store.ThrowawayStore;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Generates random faults of all kinds that the local machine supports. The same seed generates the
 * same sequence of faults.
 */
public final class RandomFaults {
  static final String BUSY_NEIGHBOURS = "busy neighbours";

  /**
   * The kinds of faults that a run uses.
   *
   * <p>The fault "busy neighbours" runs endless loops that slow down the whole machine, so a run
   * uses it only on request. To request it, set {@code neighbours}. Alternatively, put a text such
   * as "busy" into {@code only}; the text must not occur in the name of any other kind.
   *
   * @param only parts of names. A kind is selected if its name contains one of them. An empty list
   *     selects all kinds except "busy neighbours"
   * @param neighbours the number of endless loops, or null for the default, which depends on the
   *     number of cores
   */
  public record Selection(List<String> only, @Nullable Integer neighbours) {
    public Selection {
      only = List.copyOf(only);
    }
  }

  /**
   * A fault that was chosen at random.
   *
   * @param kind the name of the kind of fault
   * @param duration how long the fault lasts
   * @param withRetryStorm whether several clients repeat the same purchases during the fault; such
   *     a fault lasts until all these clients have received an answer
   */
  record RandomFault(String kind, Fault fault, Duration duration, boolean withRetryStorm) {}

  private final ThrowawayStore store;
  private final Random random;
  private final Duration longest;
  private final List<FaultKind> kinds = new ArrayList<>();
  private final List<FaultKind> selected;
  private final List<String> unsupported = new ArrayList<>();

  /**
   * Collects the kinds of faults that the local machine supports, and keeps the selected kinds for
   * the run.
   *
   * @param longest the longest duration of a fault
   */
  RandomFaults(ThrowawayStore store, long seed, Duration longest, Selection selection) {
    this.store = store;
    this.random = new Random(seed);
    this.longest = longest;
    addProcessFaults();
    addNetworkFaults();
    addDiskFaults();
    this.selected = select(kinds, selection);
  }

  private void addProcessFaults() {
    ProcessFaultKinds process = new ProcessFaultKinds(store);
    kinds.addAll(process.all());
    if (ResourceLimitFault.isSupported()) {
      kinds.addAll(process.resourceLimits());
    } else {
      unsupported.add("few files and little memory (needs prlimit)");
    }
  }

  private void addNetworkFaults() {
    store
        .network()
        .ifPresentOrElse(
            network -> kinds.addAll(new NetworkFaultKinds(network, store.names()).all()),
            () -> unsupported.add("network"));
  }

  private void addDiskFaults() {
    DiskFaultKinds disk = new DiskFaultKinds(store);
    if (store.loopDisks().isEmpty()) {
      unsupported.add("full disk and power loss (needs root and loop devices)");
    } else {
      kinds.addAll(disk.ofLoopDisks(store.loopDisks()));
    }
    if (store.diskFaultLibraries().isEmpty()) {
      unsupported.add("failing writes and syncs (needs Linux and gcc)");
    } else {
      kinds.addAll(disk.ofLibraries(store.diskFaultLibraries()));
      kinds.addAll(disk.ofBoth(store.loopDisks(), store.diskFaultLibraries()));
    }
  }

  /**
   * Returns the kinds that match the selection. Appends the kind "busy neighbours" if the selection
   * requests it.
   */
  static List<FaultKind> select(List<FaultKind> kinds, Selection selection) {
    List<String> only = selection.only();
    boolean withNeighbours = selection.neighbours() != null;
    for (String part : only) {
      if (kinds.stream().anyMatch(kind -> kind.name().contains(part))) {
        continue;
      }
      if (!BUSY_NEIGHBOURS.contains(part)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--only",
            "no supported kind of fault has a name that contains '"
                + part
                + "'; the kinds are: "
                + String.join(", ", kinds.stream().map(FaultKind::name).toList())
                + ", "
                + BUSY_NEIGHBOURS,
            "toyctl chaos --only 'kill,front end'");
      }
      withNeighbours = true;
    }
    List<FaultKind> selected = new ArrayList<>(kinds);
    selected.removeIf(kind -> !only.isEmpty() && only.stream().noneMatch(kind.name()::contains));
    if (withNeighbours) {
      int count =
          Objects.requireNonNullElse(
              selection.neighbours(),
              BusyNeighboursFault.PER_CORE * Runtime.getRuntime().availableProcessors());
      selected.add(new FaultKind(BUSY_NEIGHBOURS, _ -> new BusyNeighboursFault(count)));
    }
    return selected;
  }

  /** Returns the kinds of faults that the local machine does not support, with the reasons. */
  List<String> unsupported() {
    return List.copyOf(unsupported);
  }

  /**
   * Generates the next fault.
   *
   * @param leader the current order leader
   */
  RandomFault next(String leader) {
    FaultKind kind = selected.get(random.nextInt(selected.size()));
    RandomChoices choices = new RandomChoices(store, random, longest, leader);
    return new RandomFault(
        kind.name(),
        kind.factory().create(choices),
        // Busy neighbours always run for the longest duration. A short period of CPU load could end
        // before any timeout of the store expires, and would then reveal nothing.
        kind.name().equals(BUSY_NEIGHBOURS) ? longest : choices.faultDuration(),
        kind.name().startsWith(ProcessFaultKinds.RETRY_STORM));
  }
}
