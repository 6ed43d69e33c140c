package toystore.lab.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import toystore.lab.faults.Fault;
import toystore.lab.faults.ResourceLimitFault;
import toystore.lab.store.ThrowawayStore;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Generates random faults of all kinds that this machine supports. The same seed generates the same
 * sequence of faults.
 */
final class RandomFaults {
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
  private final List<String> unsupported = new ArrayList<>();

  /**
   * @param longest the longest duration of a fault
   * @param only which kinds of faults are generated: those whose names contain one of these texts,
   *     or all kinds if the list is empty
   */
  RandomFaults(ThrowawayStore store, long seed, Duration longest, List<String> only) {
    this.store = store;
    this.random = new Random(seed);
    this.longest = longest;
    addProcessFaults();
    addNetworkFaults();
    addDiskFaults();
    retain(only);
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

  private void retain(List<String> only) {
    for (String part : only) {
      if (kinds.stream().noneMatch(kind -> kind.name().contains(part))) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--only",
            "no supported kind of fault has a name that contains '"
                + part
                + "'; the kinds are: "
                + String.join(", ", kinds.stream().map(FaultKind::name).toList()),
            "toyctl chaos --only 'kill,front end'");
      }
    }
    kinds.removeIf(kind -> !only.isEmpty() && only.stream().noneMatch(kind.name()::contains));
  }

  /** The kinds of faults that this machine does not support, with the reasons. */
  List<String> unsupported() {
    return List.copyOf(unsupported);
  }

  /**
   * Generates the next fault.
   *
   * @param leader the current order leader
   */
  RandomFault next(String leader) {
    FaultKind kind = kinds.get(random.nextInt(kinds.size()));
    RandomChoices choices = new RandomChoices(store, random, longest, leader);
    return new RandomFault(
        kind.name(),
        kind.factory().create(choices),
        choices.faultDuration(),
        kind.name().startsWith(ProcessFaultKinds.RETRY_STORM));
  }
}
