package toystore.lab.faults;

import java.io.IOException;

/** Fills the file system of a node, so that the node can write no more data. */
public record FullDiskFault(StoreProcesses processes, String node, LoopDisk disk) implements Fault {
  @Override
  public void inject() throws IOException, InterruptedException {
    disk.fill();
  }

  @Override
  public void heal() throws IOException, InterruptedException {
    disk.free();
    processes.recover(node);
  }

  @Override
  public String description() {
    return "the disk of " + node + " is full";
  }
}
