package toystore.lab.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import toystore.lab.faults.DiskFault;
import toystore.lab.faults.DiskFaultShim;
import toystore.lab.faults.DroppedSyncFault;
import toystore.lab.faults.Fault;
import toystore.lab.faults.FullDiskFault;
import toystore.lab.faults.LoopDisk;
import toystore.lab.faults.PowerLossFault;
import toystore.lab.store.ThrowawayStore;
import toystore.settings.Role;

/** The kinds of faults that affect disks. */
final class DiskFaultKinds {
  private static final Duration MAX_SYNC_DELAY = Duration.ofMillis(200);
  private static final Duration MAX_WRITE_DELAY = Duration.ofMillis(50);
  private static final int MAX_WRITES_BEFORE_KILL = 200;

  private final ThrowawayStore store;

  DiskFaultKinds(ThrowawayStore store) {
    this.store = store;
  }

  /**
   * Returns the kinds of faults that fill a disk or simulate a power loss. They need nodes that
   * have their own file system on a loop device.
   */
  List<FaultKind> ofLoopDisks(Map<String, LoopDisk> disks) {
    List<String> nodes = disks.keySet().stream().sorted().toList();
    return List.of(
        new FaultKind("full disk", choices -> fillDisk(disks, choices.anyOf(nodes))),
        new FaultKind(
            "power loss of a replica",
            choices -> powerLoss(disks, List.of(choices.any(Role.ORDER)), choices)),
        new FaultKind(
            "power loss of all replicas",
            choices -> powerLoss(disks, store.names(Role.ORDER), choices)),
        new FaultKind(
            "power loss of everything",
            choices -> powerLoss(disks, List.copyOf(disks.keySet()), choices)));
  }

  private Fault fillDisk(Map<String, LoopDisk> disks, String node) {
    LoopDisk disk = disks.get(node);
    if (disk == null) {
      throw new IllegalStateException(node + " does not have its own file system");
    }
    return new FullDiskFault(store, node, disk);
  }

  private Fault powerLoss(Map<String, LoopDisk> disks, List<String> nodes, RandomChoices choices) {
    Map<String, LoopDisk> affected = new TreeMap<>(disks);
    affected.keySet().retainAll(nodes);
    return PowerLossFault.keepingSome(
        store, affected, new Random(choices.number(Integer.MAX_VALUE)));
  }

  /**
   * Returns a list with the one kind of fault in which fsync fails and the unsynced data are lost.
   * This fault needs a node that has its own file system and has also loaded the {@link
   * DiskFaultShim} library. The list is empty if no node meets both conditions.
   */
  List<FaultKind> ofBoth(Map<String, LoopDisk> disks, Map<String, DiskFaultShim> libraries) {
    List<String> nodes = disks.keySet().stream().filter(libraries::containsKey).sorted().toList();
    return nodes.isEmpty()
        ? List.of()
        : List.of(
            new FaultKind(
                "syncs fail and drop data",
                choices -> droppedSyncs(choices.anyOf(nodes), disks, libraries)));
  }

  private Fault droppedSyncs(
      String node, Map<String, LoopDisk> disks, Map<String, DiskFaultShim> libraries) {
    return new DroppedSyncFault(
        store,
        node,
        Objects.requireNonNull(libraries.get(node)),
        Objects.requireNonNull(disks.get(node)));
  }

  /**
   * Returns the kinds of faults in which writes and syncs fail or are slow, or a node is killed at
   * a write. They need nodes that have loaded the {@link DiskFaultShim} library.
   */
  List<FaultKind> ofLibraries(Map<String, DiskFaultShim> libraries) {
    List<String> nodes = libraries.keySet().stream().sorted().toList();
    return List.of(
        new FaultKind(
            "writes fail",
            choices -> diskFault(choices.anyOf(nodes), new DiskFault.FailedWrites())),
        new FaultKind(
            "no space", choices -> diskFault(choices.anyOf(nodes), new DiskFault.NoSpace())),
        new FaultKind(
            "syncs fail", choices -> diskFault(choices.anyOf(nodes), new DiskFault.FailedSyncs())),
        new FaultKind(
            "slow syncs",
            choices ->
                diskFault(
                    choices.anyOf(nodes), new DiskFault.SlowSyncs(choices.upTo(MAX_SYNC_DELAY)))),
        new FaultKind(
            "slow writes",
            choices ->
                diskFault(
                    choices.anyOf(nodes), new DiskFault.SlowWrites(choices.upTo(MAX_WRITE_DELAY)))),
        new FaultKind("killed at a write", choices -> killAtWrite(choices.anyOf(nodes), choices)),
        new FaultKind(
            "leader killed at a write", choices -> killAtWrite(choices.leader(), choices)));
  }

  private Fault killAtWrite(String node, RandomChoices choices) {
    return diskFault(node, new DiskFault.KilledAtWrite(1 + choices.number(MAX_WRITES_BEFORE_KILL)));
  }

  private Fault diskFault(String node, DiskFault.Kind kind) {
    DiskFaultShim library = store.diskFaultLibraries().get(node);
    if (library == null) {
      throw new IllegalStateException(node + " has no disk fault library");
    }
    return new DiskFault(store, node, library, kind);
  }
}
