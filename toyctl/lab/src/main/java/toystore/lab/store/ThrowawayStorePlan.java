package toystore.lab.store;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import toystore.settings.Role;

/**
 * Describes the {@link ThrowawayStore} that an experiment needs.
 *
 * @param configFile the user's settings file, or null for the default settings of the distribution
 * @param settings values that override the settings file, by the dotted name of the setting, such
 *     as {@code replication.engine}
 * @param frontEnds the number of front ends, from 1 to 9
 * @param catalog the initial products as CSV text
 * @param seed the seed for jitter and packet loss in the network
 * @param support the facilities for injecting network and disk faults that the store must set up.
 *     An experiment that only kills or pauses processes needs no such facility
 * @param overridingClasses for each role, directories whose classes take precedence over the
 *     classes of the distribution
 */
public record ThrowawayStorePlan(
    @Nullable Path configFile,
    Map<String, String> settings,
    int frontEnds,
    String catalog,
    long seed,
    Set<Support> support,
    Map<Role, List<Path>> overridingClasses) {

  /** A facility that a store needs so that an experiment can inject one kind of fault. */
  public enum Support {
    /** All connections between nodes pass through proxies, which can inject network faults. */
    NETWORK_FAULTS,
    /**
     * The nodes load a library that can inject faults into writes and syncs. Building the library
     * needs a C compiler.
     */
    DISK_FAULTS,
    /** Each node that stores data has its own small file system, if the machine allows mounting. */
    LOOP_DISKS
  }

  public ThrowawayStorePlan {
    settings = Map.copyOf(settings);
    support = Set.copyOf(support);
    overridingClasses = Map.copyOf(overridingClasses);
    if (frontEnds < 1 || frontEnds > 9) {
      throw new IllegalArgumentException("the number of front ends must be from 1 to 9");
    }
  }

  /**
   * Returns a plan with one front end and three products that cannot sell out. The plan supports
   * faults of processes, such as kills, but no network or disk faults.
   */
  public static ThrowawayStorePlan minimal(long seed) {
    return new ThrowawayStorePlan(
        null, Map.of(), 1, unlimitedStock(List.of("Tux", "Fox", "Lego")), seed, Set.of(), Map.of());
  }

  public ThrowawayStorePlan withConfigFile(@Nullable Path file) {
    return new ThrowawayStorePlan(
        file, settings, frontEnds, catalog, seed, support, overridingClasses);
  }

  public ThrowawayStorePlan withSettings(Map<String, String> others) {
    return new ThrowawayStorePlan(
        configFile, others, frontEnds, catalog, seed, support, overridingClasses);
  }

  public ThrowawayStorePlan withFrontEnds(int count) {
    return new ThrowawayStorePlan(
        configFile, settings, count, catalog, seed, support, overridingClasses);
  }

  public ThrowawayStorePlan withCatalog(String csv) {
    return new ThrowawayStorePlan(
        configFile, settings, frontEnds, csv, seed, support, overridingClasses);
  }

  /** Returns the plan with support for all network and disk faults that this machine allows. */
  public ThrowawayStorePlan withAllFaults() {
    return with(Support.values());
  }

  public ThrowawayStorePlan withNetworkFaults() {
    return with(Support.NETWORK_FAULTS);
  }

  public ThrowawayStorePlan withLoopDisks() {
    return with(Support.LOOP_DISKS);
  }

  private ThrowawayStorePlan with(Support... more) {
    Set<Support> all = new HashSet<>(support);
    all.addAll(List.of(more));
    return new ThrowawayStorePlan(
        configFile, settings, frontEnds, catalog, seed, all, overridingClasses);
  }

  /**
   * Returns a copy of this plan in which the classes in {@code directory} override the
   * distribution's classes in all nodes of this role.
   */
  public ThrowawayStorePlan withOverridingClasses(Role role, Path directory) {
    Map<Role, List<Path>> classes = new EnumMap<>(Role.class);
    classes.putAll(overridingClasses);
    classes.put(role, List.of(directory));
    return withOverridingClasses(classes);
  }

  /**
   * Returns a copy of this plan in which the classes in these directories override the
   * distribution's classes in all nodes.
   */
  public ThrowawayStorePlan withOverridingClasses(List<Path> directories) {
    Map<Role, List<Path>> classes = new EnumMap<>(Role.class);
    for (Role role : Role.values()) {
      classes.put(role, directories);
    }
    return withOverridingClasses(classes);
  }

  private ThrowawayStorePlan withOverridingClasses(Map<Role, List<Path>> classes) {
    return new ThrowawayStorePlan(configFile, settings, frontEnds, catalog, seed, support, classes);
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
