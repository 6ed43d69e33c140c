package toystore.lab.check;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks, from the answers that clients receive, that reads of products are linearizable (promise
 * P5 in docs/internals/correctness.md). A product is a register whose version only increases. It is
 * therefore sufficient to check two conditions. A request that begins after a client has observed a
 * version must not return an older version. All reads of one version must return the same quantity.
 *
 * <p>Before a client sends a request, the client asks this checker for the floor (the newest
 * version that any client has observed). After the response, the client reports the version and the
 * quantity of the product. Newer versions that other clients observe during the request do not
 * matter. The cost of a check does not grow with the number of requests.
 */
public final class ProductReadChecker {
  private static final int VERSIONS_KEPT = 4096;

  private final Violations violations;
  private final Map<String, Register> registers = new ConcurrentHashMap<>();

  public ProductReadChecker(Violations violations) {
    this.violations = violations;
  }

  private static final class Register {
    private long newest = Long.MIN_VALUE;
    private final Map<Long, Long> quantities =
        new LinkedHashMap<>() {
          @Override
          protected boolean removeEldestEntry(Map.Entry<Long, Long> eldest) {
            return size() > VERSIONS_KEPT;
          }
        };
  }

  private Register register(String name) {
    return registers.computeIfAbsent(name, n -> new Register());
  }

  /**
   * Returns the newest version that any client has observed. A read that begins now must not return
   * an older one.
   */
  public long newestVersion(String name) {
    Register register = register(name);
    synchronized (register) {
      return register.newest;
    }
  }

  /**
   * Checks the result of a read. The floor is the newest version that was known when the read
   * began.
   */
  public void read(String name, long floor, long version, long quantity) {
    Register register = register(name);
    synchronized (register) {
      if (version < floor) {
        violations.add(
            "stale read of "
                + name
                + ": version "
                + version
                + " after a client had observed version "
                + floor);
      }
      Long before = register.quantities.putIfAbsent(version, quantity);
      if (before != null && before != quantity) {
        violations.add(
            "version "
                + version
                + " of "
                + name
                + " was observed with quantity "
                + before
                + " and with "
                + quantity);
      }
      register.newest = Math.max(register.newest, version);
    }
  }

  /**
   * Checks the product version that a purchase created. It must be newer than {@code floor}, the
   * newest version that any client had observed when the first attempt of the purchase began.
   */
  public void sold(String name, long floor, long version) {
    Register register = register(name);
    synchronized (register) {
      if (version <= floor) {
        violations.add(
            "a purchase of "
                + name
                + " created version "
                + version
                + " after a client had observed version "
                + floor);
      }
      register.newest = Math.max(register.newest, version);
    }
  }
}
