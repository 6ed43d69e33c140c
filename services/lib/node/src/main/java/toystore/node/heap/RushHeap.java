package toystore.node.heap;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.BooleanSupplier;
import toystore.node.overload.Entrance;
import toystore.runtime.heap.HeapGrowthLimit;

/**
 * Gives the serial collector a large young generation for a rush. In a small one, the requests of
 * thousands of connections outlive every collection. Only a full collection resizes it, so that
 * happens at the beginning, while it is short. Not thread-safe.
 */
public final class RushHeap {
  /** The heap shrinks after this number of checks without a rush. */
  static final int QUIET_CHECKS = 20;

  private final BooleanSupplier rush;
  private final Runnable grow;
  private final Runnable shrink;
  private int checksLeft;

  RushHeap(BooleanSupplier rush, Runnable grow, Runnable shrink) {
    this.rush = rush;
    this.grow = grow;
    this.shrink = shrink;
  }

  /** Starts a limit that keeps the heap small, except during a rush at this entrance. */
  public static HeapGrowthLimit limitWith(Entrance entrance) {
    boolean serial = HeapGrowthLimit.hasSerialCollector();
    RushHeap rush = new RushHeap(() -> serial && entrance.isBusy(), RushHeap::grow, System::gc);
    HeapGrowthLimit limit = HeapGrowthLimit.startExceptIn(rush::check);
    entrance.whenRushBegins(() -> limit.execute(rush::check));
    return limit;
  }

  /** Resizes the heap if that is due, and returns whether it is large. */
  boolean check() {
    if (rush.getAsBoolean()) {
      if (checksLeft == 0) {
        grow.run();
      }
      checksLeft = QUIET_CHECKS;
    } else if (checksLeft > 0 && --checksLeft == 0) {
      shrink.run();
    }
    return checksLeft > 0;
  }

  /** Collects once with the aim of a heap that is almost empty. */
  static void grow() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    String least = jvm.getVMOption("MinHeapFreeRatio").getValue();
    String most = jvm.getVMOption("MaxHeapFreeRatio").getValue();
    jvm.setVMOption("MaxHeapFreeRatio", "100");
    jvm.setVMOption("MinHeapFreeRatio", "97");
    System.gc();
    jvm.setVMOption("MinHeapFreeRatio", least);
    jvm.setVMOption("MaxHeapFreeRatio", most);
  }
}
