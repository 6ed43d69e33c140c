package toystore.node.heap;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.BooleanSupplier;
import toystore.node.overload.Entrance;
import toystore.runtime.heap.HeapGrowthLimit;

/**
 * Gives the serial garbage collector a large young generation during a rush, which is a sudden peak
 * of new sales. With a small young generation, the requests of thousands of connections survive
 * every young collection. Only a full collection resizes the young generation. This class therefore
 * runs a full collection at the beginning of the rush, when that collection is still quick. Not
 * thread-safe.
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

  /**
   * Starts a {@link HeapGrowthLimit}, which keeps the heap small. While the given {@link Entrance}
   * reports a rush, the limit is suspended and the heap is enlarged.
   */
  public static HeapGrowthLimit limitWith(Entrance entrance) {
    boolean serial = HeapGrowthLimit.hasSerialCollector();
    RushHeap rush = new RushHeap(() -> serial && entrance.isBusy(), RushHeap::grow, System::gc);
    HeapGrowthLimit limit = HeapGrowthLimit.startExceptIn(rush::check);
    entrance.whenRushBegins(() -> limit.execute(rush::check));
    return limit;
  }

  /**
   * Enlarges the heap if a rush has begun, or shrinks it after {@link #QUIET_CHECKS} checks without
   * a rush. Returns whether the heap is enlarged now.
   */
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

  /**
   * Enlarges the heap. Runs one full collection with options that make the JVM keep 97% of the heap
   * free, and then restores the options.
   */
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
