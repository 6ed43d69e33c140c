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
 * Runs a second, throwaway copy of a node inside its process, so that the JVM compiles the code of
 * a sale before the buyers come (docs/internals/design/opening.md). The copy has other ports, files
 * and metrics, logs nothing, and ends instead of halting the process.
 *
 * <p>A copy always uses the built-in engine. With one replica of each group on a host, a copy on
 * Ratis would replicate nothing, and so miss the transport and the appenders. It would also share
 * the process's hooks into Ratis with the real node, and need a second log cache in its heap.
 */
public final class Understudy implements AutoCloseable {

  private static final System.Logger LOG = System.getLogger(Understudy.class.getName());

  /** A copy ends after this time, also if its front end has died. */
  public static final Duration LONGEST = Duration.ofMinutes(2);

  private static final Duration STOP_TIME = Duration.ofSeconds(10);

  /** A rehearsal writes about a tenth of this. It must never fill the disk of the real node. */
  private static final long FREE_BYTES = 1L << 30;

  /** Every thread of the copy descends from the one that starts it. */
  private static final ThreadLocal<Boolean> PLAYING = new InheritableThreadLocal<>();

  private final Node node;
  private final Path data;
  private final RealRequests realRequests;

  // The lock of this object guards the other fields.
  private @Nullable Thread thread;
  private int portBase;
  private boolean ending;
  private boolean closed;

  /** Deletes what a crash has left of an earlier rehearsal. */
  Understudy(Node node) {
    this.node = node;
    this.data = node.directory().resolve(RehearsalCue.DIRECTORY);
    this.realRequests = new RealRequests(node.self().role(), System::nanoTime);
    deleteFiles();
  }

  RealRequests realRequests() {
    return realRequests;
  }

  /** Lets front ends direct the copy of a replica. */
  void addTo(NodeRoutes routes) {
    routes
        .serve(NodeCalls.CUE_REHEARSAL, this::follow)
        .serve(NodeCalls.CHECK_REHEARSAL, this::answer);
  }

  /** Whether the real node has requests, so that no buyer of a rehearsal may send one. */
  public boolean hasRealRequests() {
    return realRequests.arePresent();
  }

  /** Says what speaks against a rehearsal in this node. */
  public synchronized RehearsalCheck.Answer answer(RehearsalCheck check) {
    boolean inAnother = thread != null && thread.isAlive() && portBase != check.portBase();
    return new RehearsalCheck.Answer(hasRealRequests(), lacksHeap(), inAnother, false);
  }

  /** The other half is for the real sale. Garbage does not count. */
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
  public static boolean isPlaying() {
    return PLAYING.get() != null;
  }

  /**
   * Starts or ends the copy in the background. Repeating a cue has no further effect.
   *
   * @throws ApiException with status 409 if this node cannot take part now
   */
  public synchronized RehearsalCue follow(RehearsalCue cue) {
    boolean playing = thread != null && thread.isAlive();
    if (playing && cue.portBase() == portBase) {
      if (cue.millis() == 0) {
        end();
      }
    } else if (cue.millis() > 0) {
      if (playing || closed) {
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
      thread = Thread.ofPlatform().daemon().name("understudy").start(() -> play(config, length));
    }
    return cue;
  }

  /** Creates the directory of the copy, which only this user may read. It ends with the copy. */
  public Path createDirectory() throws IOException {
    return Node.createPrivate(data.resolve(node.name()));
  }

  private void play(StoreConfig config, Duration length) {
    PLAYING.set(true);
    Node copy = null;
    try {
      var _ = createDirectory();
      copy = node.copy(config, data, this::end);
      copy.assemble();
      Thread.sleep(length);
    } catch (Exception | LinkageError e) {
      // The front end reports that its throwaway store does not answer.
      LOG.log(Level.DEBUG, "the rehearsal ends", e);
    } finally {
      end();
      var _ = Thread.interrupted();
      if (copy != null) {
        copy.ending().stop();
      }
      PLAYING.remove();
      deleteFiles();
    }
  }

  /** Interrupts only once, so that nothing disturbs the stop of the copy. */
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
