package toystore.lab.faults;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a power loss of several nodes at the same time. The processes of these nodes end, and
 * some or all of their unsynced writes are lost. A {@link KillFault}, in contrast, loses no
 * unsynced writes, because they stay in the page cache of the kernel.
 */
public final class PowerLossFault implements Fault {
  private final StoreProcesses processes;
  private final Map<String, LoopDisk> disks;
  private final @Nullable Random random;

  private PowerLossFault(
      StoreProcesses processes, Map<String, LoopDisk> disks, @Nullable Random random) {
    this.processes = processes;
    this.disks = new LinkedHashMap<>(disks);
    this.random = random;
  }

  /**
   * Returns a power loss in which some randomly chosen unsynced pages still reach the disks. The
   * other unsynced pages are lost.
   *
   * @param disks the disk of each node that loses power
   * @param random chooses the pages that reach the disks
   */
  public static PowerLossFault keepingSome(
      StoreProcesses processes, Map<String, LoopDisk> disks, Random random) {
    return new PowerLossFault(processes, disks, random);
  }

  /**
   * Returns a power loss after which the disks contain only the data that the kernel had written to
   * them.
   *
   * @param disks the disk of each node that loses power
   */
  public static PowerLossFault losingAll(StoreProcesses processes, Map<String, LoopDisk> disks) {
    return new PowerLossFault(processes, disks, null);
  }

  @Override
  public void inject() throws IOException, InterruptedException {
    try {
      // Pause all nodes first. Paused nodes write and acknowledge nothing, so the snapshots of all
      // disks are from the same point in time.
      for (String node : disks.keySet()) {
        new PauseFault(processes, node).inject();
      }
      for (LoopDisk disk : disks.values()) {
        disk.takeSnapshot();
      }
    } finally {
      processes.kill(disks.keySet());
    }
    for (LoopDisk disk : disks.values()) {
      disk.restoreSnapshot(random);
    }
  }

  @Override
  public void heal() throws IOException, InterruptedException {
    processes.start(disks.keySet());
  }

  @Override
  public String description() {
    return NodeNames.inWords(List.copyOf(disks.keySet()))
        + (disks.size() == 1 ? " loses power" : " lose power at the same time");
  }
}
