package toystore.lab.faults;

import java.io.IOException;
import java.util.List;

/**
 * Makes the fsync calls of a node fail, and drops the pages that these calls should have written to
 * the disk. This imitates Linux after a real write error: reads still return the dropped pages from
 * memory, and later fsync calls succeed without writing them. The pages are lost when the node
 * loses power ({@link PowerLossFault}), unless the node has written them again.
 */
public record DroppedSyncFault(
    StoreProcesses processes, String node, DiskFaultShim library, LoopDisk disk) implements Fault {
  @Override
  public void inject() throws IOException {
    new DiskFault(processes, node, library, new DiskFault.FailedSyncs()).inject();
  }

  /**
   * Drops the unsynced pages, so that a later power loss discards them, and restarts the node. The
   * node is expected to have halted because of the failed fsync.
   */
  @Override
  public void heal() throws IOException, InterruptedException {
    processes.kill(List.of(node));
    library.disarm();
    disk.dropUnsyncedPages(library.recordWrites());
    processes.start(List.of(node));
  }

  @Override
  public String description() {
    return "syncs of " + node + " fail and drop what they should have written";
  }
}
