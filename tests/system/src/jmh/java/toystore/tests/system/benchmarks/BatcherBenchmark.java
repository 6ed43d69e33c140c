package toystore.tests.system.benchmarks;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.TearDown;
import toystore.node.rpc.Batcher;

/**
 * Compares two ways to send a batch: in a lane (a thread that sends batches) and in the calling
 * thread.
 */
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class BatcherBenchmark extends BenchmarkSettings {
  private static final List<Integer> ONE = List.of(1);

  private final Batcher<Integer, Integer> batcher =
      new Batcher<>("benchmark", 512, 2_048, 2, items -> items);

  /** Sends a batch in a lane, which needs two thread switches. */
  @Benchmark
  public Integer inLane() {
    return batcher.submitAll(ONE).getFirst().join();
  }

  /** Sends a batch in the calling thread, which needs no thread switch. */
  @Benchmark
  public Integer inCallingThread() {
    return batcher.sendAll(ONE).getFirst().join();
  }

  /** Stops the lanes. */
  @TearDown
  public void close() {
    batcher.close();
  }
}
