package toystore.junit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import toystore.client.ToyStore;

/**
 * Gives tests a real store: a front end, a catalog and three order replicas, each in a process of
 * its own. The store uses free ports and a temporary directory, and starts without products.
 *
 * {@snippet lang=java :
 * class ShopTest {
 *   @RegisterExtension static final ToyStoreExtension STORE = ToyStoreExtension.shared();
 *
 *   @Test
 *   void hasNoSampleProducts() throws InterruptedException {
 *     assertTrue(STORE.client().product("Tux").isEmpty());
 *   }
 * }
 * }
 *
 * <p>The store starts when it is first needed, which takes some seconds. After each test, the
 * extension restarts the nodes that the test has killed. The store stops no later than when the JVM
 * of the tests ends, even if that JVM is killed. The store's directory is then deleted.
 *
 * <p>The extension needs bash and tar, so on Windows it runs in WSL. If the store does not start,
 * the method that needed the store throws an {@link IllegalStateException} with the reason.
 */
public final class ToyStoreExtension
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
  /**
   * The extension whose store all test classes share. This store keeps running until the JVM exits,
   * even after JUnit has finished its tests. The reason is that a test framework can keep the
   * application under test running after the tests, and that application may still use the store.
   */
  private static final ToyStoreExtension SHARED = new ToyStoreExtension();

  static {
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(SHARED::stop));
  }

  private @Nullable TemporaryStore store;

  /**
   * The test class or test method after which the store is stopped. It is always null for the
   * shared store.
   */
  private @Nullable ExtensionContext owner;

  private ToyStoreExtension() {}

  /**
   * Returns the store that all test classes of this JVM share. The data of earlier tests remain in
   * it, so each test should use its own product names.
   */
  public static ToyStoreExtension shared() {
    return SHARED;
  }

  /**
   * Returns a new store. If you register it in a static field, it serves all tests of one class. If
   * you register it in an instance field, each test gets its own store.
   */
  public static ToyStoreExtension fresh() {
    return new ToyStoreExtension();
  }

  /** Returns the URL of the front end, such as {@code http://127.0.0.1:24103}. */
  public String url() {
    return running().url();
  }

  /** Returns a client of the store that has all permissions. The test need not close it. */
  public ToyStore client() {
    return running().client();
  }

  /**
   * Kills the leader of the order replicas with SIGKILL. The other two replicas elect a new leader
   * within about a second, and clients see no error. Before it kills the leader, this method
   * restarts any nodes that were killed earlier.
   *
   * @return the name of the killed replica, such as {@code order-3}
   */
  public String killOrderLeader() {
    return running().killOrderLeader();
  }

  /**
   * Kills the front end, so that the store refuses all connections. A client repeats each request
   * until its time limit has passed, and then fails with a temporary error.
   */
  public void makeUnavailable() {
    running().kill("frontend");
  }

  /**
   * Starts all killed nodes, and returns when the store accepts purchases. The store keeps its
   * address and its data.
   */
  public void makeAvailable() {
    running().startKilledNodes();
  }

  private synchronized TemporaryStore running() {
    if (store == null) {
      store = TemporaryStore.start();
    }
    return store;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    begin(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    begin(context);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    end(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    end(context);
  }

  private synchronized void begin(ExtensionContext context) {
    if (owner == null && !equals(SHARED)) {
      owner = context;
    }
  }

  private synchronized void end(ExtensionContext context) {
    if (context.equals(owner)) {
      owner = null;
      stop();
    } else if (store != null) {
      store.startKilledNodes();
    }
  }

  private synchronized void stop() {
    TemporaryStore stopping = store;
    store = null;
    if (stopping != null) {
      stopping.close();
    }
  }
}
