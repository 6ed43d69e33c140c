package toystore.node;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.DurableFiles;
import toystore.internal.http.ApiException;
import toystore.internal.message.RehearsalCheck;
import toystore.internal.message.RehearsalCue;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RealRequests;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.Role;
import toystore.settings.StoreConfig;

/**
 * Runs a second, throwaway copy of a node inside the node's process. The copy takes part in a
 * rehearsal: a simulated sale that makes the JVM compile the code for sales before real buyers come
 * (docs/internals/design/opening.md). The copy has its own ports, files and metrics, and logs
 * nothing. After a fatal failure in the copy, only the copy ends, and the process continues.
 *
 * <p>A copy always uses the built-in Raft engine, even if the real node uses Ratis. A rehearsal
 * involves only the nodes of one host. If that host has only one replica of each group, a copy on
 * Ratis would have no follower to replicate to, and so would not warm up the transport and the log
 * appenders of Ratis. It would also share the process-wide hooks into Ratis with the real node, and
 * need a second cache of the Raft log in the heap.
 */
public final class RehearsalCopy implements AutoCloseable {

  private static final System.Logger LOG = System.getLogger(RehearsalCopy.class.getName());

  /**
   * The longest time for which a copy runs. The copy then ends by itself, even if the front end
   * that directs the rehearsal has died.
   */
  public static final Duration LONGEST = Duration.ofMinutes(2);

  private static final Duration STOP_TIME = Duration.ofSeconds(10);

  /**
   * The free disk space that a replica needs to take part in a rehearsal. A rehearsal writes about
   * a tenth of this amount, and must never fill the disk of the real node.
   */
  private static final long FREE_BYTES = 1L << 30;

  /**
   * Set in all threads of the copy. They descend from the thread that starts the copy, and so
   * inherit this value.
   */
  private static final ThreadLocal<Boolean> IN_COPY = new InheritableThreadLocal<>();

  private final Node node;
  private final Path data;
  private final RealRequests realRequests;

  // The lock of this object guards the following fields.
  private @Nullable Thread thread;
  private int portBase;
  private boolean ending;
  private boolean closed;

  /**
   * Creates the object without starting a copy. Deletes any files that a crash during an earlier
   * rehearsal has left.
   */
  RehearsalCopy(Node node) {
    this.node = node;
    this.data = node.directory().resolve(RehearsalCue.DIRECTORY);
    this.realRequests = new RealRequests(node.self().role(), System::nanoTime);
    deleteFiles();
  }

  RealRequests realRequests() {
    return realRequests;
  }

  /** Adds the calls with which a front end starts, checks and ends the copy of this replica. */
  void addTo(NodeRoutes routes) {
    routes
        .serve(NodeCalls.CUE_REHEARSAL, this::applyCue)
        .serve(NodeCalls.CHECK_REHEARSAL, this::answer);
  }

  /**
   * Returns whether the real node is serving requests or has just served one. If so, the simulated
   * buyers of a rehearsal must pause.
   */
  public boolean hasRealRequests() {
    return realRequests.arePresent();
  }

  /**
   * Reports the obstacles to a rehearsal in this node: real requests, too little free heap, or
   * another rehearsal in progress.
   */
  public synchronized RehearsalCheck.Answer answer(RehearsalCheck check) {
    boolean inAnother = thread != null && thread.isAlive() && portBase != check.portBase();
    return new RehearsalCheck.Answer(hasRealRequests(), lacksHeap(), inAnother, false);
  }

  /**
   * Returns whether live objects take more than half of the maximum heap. The other half must stay
   * free for the real sale. The usage is measured after the last collection, so garbage is not
   * included.
   */
  private static boolean lacksHeap() {
    long live =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .map(MemoryPoolMXBean::getCollectionUsage)
            .flatMap(Stream::ofNullable)
            .mapToLong(MemoryUsage::getUsed)
            .sum();
    return live > Runtime.getRuntime().maxMemory() / 2;
  }

  /** Whether the current thread belongs to a copy. */
  public static boolean ownsCurrentThread() {
    return IN_COPY.get() != null;
  }

  /**
   * Carries out a cue, which is a front end's request to begin or end a rehearsal. Starts the copy
   * in the background, or ends the copy if the duration in the cue is 0. This method is idempotent.
   *
   * @throws ApiException with status 409 if this node cannot take part in the rehearsal now
   */
  public synchronized RehearsalCue applyCue(RehearsalCue cue) {
    boolean running = thread != null && thread.isAlive();
    if (running && cue.portBase() == portBase) {
      if (cue.millis() == 0) {
        end();
      }
    } else if (cue.millis() > 0) {
      if (running || closed) {
        throw new ApiException(409, node.name() + " is in another rehearsal, or stops");
      }
      if (node.self().role() != Role.FRONTEND
          && node.directory().toFile().getUsableSpace() < FREE_BYTES) {
        throw new ApiException(409, node.name() + " has less than 1 GiB of free disk space");
      }
      StoreConfig config = node.config().forRehearsal(cue.frontEnd(), cue.portBase());
      Duration length = Duration.ofMillis(Math.min(cue.millis(), LONGEST.toMillis()));
      portBase = cue.portBase();
      ending = false;
      thread = Thread.ofPlatform().daemon().name("understudy").start(() -> runCopy(config, length));
    }
    return cue;
  }

  /**
   * Creates the directory of the copy, which only its owner can access. The directory is deleted
   * when the copy ends.
   */
  public Path createDirectory() throws IOException {
    return Node.createPrivate(data.resolve(node.name()));
  }

  private void runCopy(StoreConfig config, Duration length) {
    IN_COPY.set(true);
    Node copy = null;
    try {
      var _ = createDirectory();
      copy = node.copy(config, data, this::end);
      copy.assemble();
      Thread.sleep(length);
    } catch (Exception | LinkageError e) {
      // No warning is needed here. If the copy has failed, the front end that directs the rehearsal
      // reports that the copies do not answer.
      LOG.log(Level.DEBUG, "the rehearsal ends", e);
    } finally {
      end();
      var _ = Thread.interrupted();
      if (copy != null) {
        copy.ending().stop();
      }
      IN_COPY.remove();
      deleteFiles();
    }
  }

  /**
   * Ends the copy by interrupting its thread. Interrupts the thread only once, because a second
   * interrupt would disturb the stop of the copy.
   */
  private synchronized void end() {
    if (!ending && thread != null) {
      ending = true;
      thread.interrupt();
    }
  }

  private void deleteFiles() {
    try {
      if (Files.exists(data)) {
        DurableFiles.deleteTree(data);
        if (node.self().role() == Role.FRONTEND) {
          Files.delete(node.directory());
        }
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot delete " + data + ", which nothing needs", e);
    }
  }

  @Override
  public void close() {
    Thread last;
    synchronized (this) {
      closed = true;
      end();
      last = thread;
    }
    try {
      var _ = last == null || last.join(STOP_TIME);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
