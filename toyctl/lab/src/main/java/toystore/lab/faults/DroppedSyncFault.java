package toystore.lab.faults;

import java.io.IOException;
import java.util.List;

/**
 * Makes the syncs of a node fail, and drops the pages that these syncs should have written. Like
 * Linux after a real write error, the file system still returns these pages, and later syncs
 * succeed without writing them. They are lost when the node loses power ({@link PowerLossFault}),
 * unless the node has written them again.
 */
public record DroppedSyncFault(
    StoreProcesses processes, String node, DiskFaultShim library, LoopDisk disk) implements Fault {
  @Override
  public void inject() throws IOException {
    new DiskFault(processes, node, library, new DiskFault.FailedSyncs()).inject();
  }

  /** Starts the node again, which must have halted because of the failed sync. */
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
