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
 * its own. The store has free ports, a temporary directory, and no products.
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
 * extension starts the nodes that the test has killed. The store stops at the latest with the JVM
 * of the tests, also if that is killed, and its directory is then deleted.
 *
 * <p>The extension needs bash and tar, so on Windows it runs in WSL. A method throws an {@link
 * IllegalStateException} with the reason if the store does not start.
 */
public final class ToyStoreExtension
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
  /** The JVM holds this one, because a framework keeps the shop running beyond a run of JUnit. */
  private static final ToyStoreExtension SHARED = new ToyStoreExtension();

  static {
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(SHARED::stop));
  }

  private @Nullable TemporaryStore store;

  /** The class or the test at whose end the store stops. The shared store has none. */
  private @Nullable ExtensionContext owner;

  private ToyStoreExtension() {}

  /**
   * Returns the store that all test classes of this JVM share. It keeps what earlier tests have
   * left, so each test gives its products names of their own.
   */
  public static ToyStoreExtension shared() {
    return SHARED;
  }

  /**
   * Returns a new store. In a static field it serves the tests of one class, and in an instance
   * field one test.
   */
  public static ToyStoreExtension fresh() {
    return new ToyStoreExtension();
  }

  /** The address of the front end, such as {@code http://127.0.0.1:24103}. */
  public String url() {
    return running().url();
  }

  /** A client of the store that may do everything. The test need not close it. */
  public ToyStore client() {
    return running().client();
  }

  /**
   * Kills the leader of the order replicas with SIGKILL. The other two elect a new one within about
   * a second, and clients see no error. The method first starts the nodes that are already killed.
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
