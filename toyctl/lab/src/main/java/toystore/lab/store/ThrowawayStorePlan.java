package toystore.lab.store;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.settings.Role;

/**
 * Describes a {@link ThrowawayStore}.
 *
 * @param configFile the settings file of the user, or null for the shipped settings
 * @param settings values of settings by their dotted keys, which override the settings file
 * @param frontEnds the number of front ends, from 1 to 9
 * @param catalog the initial products as CSV text
 * @param seed the seed for jitter and packet loss in the network
 * @param networkFaults whether all connections between nodes pass through proxies, which can inject
 *     network faults
 * @param diskFaults whether the nodes load a library that can inject faults into writes and syncs;
 *     needs a C compiler
 * @param loopDisks whether each node that stores data has its own small file system, if the machine
 *     allows mounting
 * @param overridingClasses for each role, directories whose classes take precedence over the
 *     classes of the distribution
 */
public record ThrowawayStorePlan(
    @Nullable Path configFile,
    Map<String, String> settings,
    int frontEnds,
    String catalog,
    long seed,
    boolean networkFaults,
    boolean diskFaults,
    boolean loopDisks,
    Map<Role, List<Path>> overridingClasses) {

  /**
   * The names of the shipped products. They are more than the cache of a front end can contain, so
   * a measurement with them includes cache misses.
   */
  public static final List<String> SHIPPED_PRODUCTS =
      List.of(
          "Tux",
          "Whale",
          "Fox",
          "Python",
          "Barbie",
          "Lego",
          "Monopoly",
          "Frisbee",
          "Marbles",
          "Giraffe");

  public ThrowawayStorePlan {
    settings = Map.copyOf(settings);
    overridingClasses = Map.copyOf(overridingClasses);
    if (frontEnds < 1 || frontEnds > 9) {
      throw new IllegalArgumentException("the number of front ends must be from 1 to 9");
    }
  }

  /**
   * Returns a plan with one front end and three products that cannot sell out. The plan supports
   * only faults of processes.
   */
  public static ThrowawayStorePlan minimal(long seed) {
    return new ThrowawayStorePlan(
        null,
        Map.of(),
        1,
        unlimitedStock(List.of("Tux", "Fox", "Lego")),
        seed,
        false,
        false,
        false,
        Map.of());
  }

  public ThrowawayStorePlan withConfigFile(@Nullable Path file) {
    return new ThrowawayStorePlan(
        file,
        settings,
        frontEnds,
        catalog,
        seed,
        networkFaults,
        diskFaults,
        loopDisks,
        overridingClasses);
  }

  public ThrowawayStorePlan withSettings(Map<String, String> others) {
    return new ThrowawayStorePlan(
        configFile,
        others,
        frontEnds,
        catalog,
        seed,
        networkFaults,
        diskFaults,
        loopDisks,
        overridingClasses);
  }

  public ThrowawayStorePlan withFrontEnds(int count) {
    return new ThrowawayStorePlan(
        configFile,
        settings,
        count,
        catalog,
        seed,
        networkFaults,
        diskFaults,
        loopDisks,
        overridingClasses);
  }

  public ThrowawayStorePlan withCatalog(String csv) {
    return new ThrowawayStorePlan(
        configFile,
        settings,
        frontEnds,
        csv,
        seed,
        networkFaults,
        diskFaults,
        loopDisks,
        overridingClasses);
  }

  /** Returns the plan with support for all network and disk faults that this machine allows. */
  public ThrowawayStorePlan withAllFaults() {
    return new ThrowawayStorePlan(
        configFile, settings, frontEnds, catalog, seed, true, true, true, overridingClasses);
  }

  public ThrowawayStorePlan withNetworkFaults() {
    return new ThrowawayStorePlan(
        configFile,
        settings,
        frontEnds,
        catalog,
        seed,
        true,
        diskFaults,
        loopDisks,
        overridingClasses);
  }

  /** Returns the plan with a small file system for each node that stores data. */
  public ThrowawayStorePlan withLoopDisks() {
    return new ThrowawayStorePlan(
        configFile,
        settings,
        frontEnds,
        catalog,
        seed,
        networkFaults,
        diskFaults,
        true,
        overridingClasses);
  }

  /** Returns the plan with classes that take precedence in all nodes of this role. */
  public ThrowawayStorePlan withOverridingClasses(Role role, Path directory) {
    Map<Role, List<Path>> classes = new EnumMap<>(Role.class);
    classes.putAll(overridingClasses);
    classes.put(role, List.of(directory));
    return withOverridingClasses(classes);
  }

  /** Returns the plan with classes that take precedence in all nodes. */
  public ThrowawayStorePlan withOverridingClasses(List<Path> directories) {
    Map<Role, List<Path>> classes = new EnumMap<>(Role.class);
    for (Role role : Role.values()) {
      classes.put(role, directories);
    }
    return withOverridingClasses(classes);
  }

  private ThrowawayStorePlan withOverridingClasses(Map<Role, List<Path>> classes) {
    return new ThrowawayStorePlan(
        configFile,
        settings,
        frontEnds,
        catalog,
        seed,
        networkFaults,
        diskFaults,
        loopDisks,
        classes);
  }

  /**
   * Returns the CSV text of a catalog with these products. Each product has more stock than clients
   * can buy.
   */
  public static String unlimitedStock(List<String> products) {
    StringBuilder csv = new StringBuilder("name,price,quantity\n");
    for (String product : products) {
      csv.append(product).append(",9.99,1000000000\n");
    }
    return csv.toString();
  }
}
