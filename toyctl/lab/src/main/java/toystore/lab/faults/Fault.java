package toystore.lab.faults;

import java.io.IOException;

/**
 * A fault that an experiment can inject into a store and later heal, which means to end the fault.
 */
public sealed interface Fault
    permits BusyNeighboursFault,
        KillFault,
        PauseFault,
        NetworkFault,
        DiskFault,
        DroppedSyncFault,
        FullDiskFault,
        PowerLossFault,
        ResourceLimitFault {
  /**
   * Injects the fault. If this method fails partway, {@link #heal} undoes the steps that it
   * completed.
   */
  void inject() throws IOException, InterruptedException;

  /** Heals the fault and waits until all affected nodes serve again. */
  void heal() throws IOException, InterruptedException;

  /** Returns a description for the timeline of an experiment, for example "order-3 is killed". */
  String description();
}
