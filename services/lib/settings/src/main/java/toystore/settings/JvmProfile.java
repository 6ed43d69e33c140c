package toystore.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options of the Java virtual machines (JVMs) in which nodes run. A profile file contains the
 * options for one kind of machine. The settings {@code jvm.*} add further options.
 */
public final class JvmProfile {
  /**
   * The name of the system property that holds the front end's part of the heap, in bytes. The
   * property is set only if several nodes share one process.
   */
  public static final String FRONT_END_HEAP = "toyctl.front-end-heap";

  private static final String SMALL = "small";
  private static final String STANDARD = "standard";

  /**
   * The smallest number of cores for which the profile {@code standard} is chosen automatically. A
   * machine with fewer cores gets the profile {@code small}.
   */
  private static final int STANDARD_CORES = 4;

  private static final Pattern BLANKS = Pattern.compile("\\s+");
  private static final Predicate<String> COLLECTOR =
      Pattern.compile("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah)GC").asMatchPredicate();
  private static final Pattern MAX_HEAP =
      Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)([0-9]+)([kKmMgGtT]?)");

  private final String name;
  private final Options options;
  private final JvmSettings added;

  /**
   * The content of a profile file: the JVM options for all nodes, for each role, and for a process
   * that several nodes share.
   */
  record Options(String common, String catalog, String order, String frontend, String shared) {}

  private JvmProfile(String name, Options options, JvmSettings added) {
    this.name = name;
    this.options = options;
    this.added = added;
  }

  /** Returns the profile for the machine that this process runs on. */
  public static JvmProfile ofThisMachine(JvmSettings settings) {
    return of(settings, Runtime.getRuntime().availableProcessors());
  }

  /**
   * Returns the profile for a machine with a given number of cores.
   *
   * @param settings the name of the profile or {@code auto}, and the options to add to the profile
   * @param cores the number of cores of the machine
   */
  static JvmProfile of(JvmSettings settings, int cores) {
    String name = name(settings, cores);
    return new JvmProfile(name, read(name + ".yaml"), settings);
  }

  /**
   * Returns the name of the profile for the machine that this process runs on, without reading the
   * file of the profile.
   */
  public static String nameForThisMachine(JvmSettings settings) {
    return name(settings, Runtime.getRuntime().availableProcessors());
  }

  private static String name(JvmSettings settings, int cores) {
    return switch (settings.profile()) {
      case JvmSettings.AUTO -> cores < STANDARD_CORES ? SMALL : STANDARD;
      default -> settings.profile();
    };
  }

  private static Options read(String file) {
    try (InputStream in = JvmProfile.class.getResourceAsStream("profiles/" + file)) {
      if (in == null) {
        throw new IllegalStateException("profiles/" + file + " is missing from the distribution");
      }
      return RecordBinder.bind(
          Options.class, YamlFile.read(new InputStreamReader(in, UTF_8), "profiles/" + file));
    } catch (IOException e) {
      throw new IllegalStateException("profiles/" + file + " cannot be read", e);
    }
  }

  /** Returns the name of this profile: {@code small} or {@code standard}. */
  public String name() {
    return name;
  }

  /** Returns whether this is the profile with the smallest heaps. */
  public boolean isSmall() {
    return name.equals(SMALL);
  }

  /**
   * Returns the JVM options for a node, in the order in which they go on its command line. If two
   * options set the same value, the JVM uses the later one. So options from the settings come after
   * options from the profile, and options for one role come after options for all roles.
   */
  public List<String> options(Role role) {
    return split(List.of(options.common(), ofRole(role), added.common(), addedTo(role)));
  }

  /**
   * Returns the JVM options for a process that runs several nodes, one for each element of {@code
   * roles}. Its maximum heap is the sum of the maximum heaps of these nodes.
   */
  public List<String> sharedOptions(List<Role> roles) {
    List<String> texts =
        new ArrayList<>(List.of(options.common(), options.shared(), added.common()));
    roles.stream().distinct().sorted().map(this::addedTo).forEach(texts::add);
    texts.add("-Xmx" + roles.stream().mapToLong(this::maxHeapBytes).sum());
    if (roles.contains(Role.FRONTEND)) {
      texts.add("-D" + FRONT_END_HEAP + "=" + maxHeapBytes(Role.FRONTEND));
    }
    return split(texts);
  }

  private static List<String> split(List<String> texts) {
    List<String> all =
        texts.stream().flatMap(BLANKS::splitAsStream).filter(option -> !option.isEmpty()).toList();
    // A JVM refuses to start if two garbage collectors are selected, so keep only the last
    // selection.
    List<String> collectors = all.stream().filter(COLLECTOR).toList();
    return all.stream()
        .filter(option -> !COLLECTOR.test(option) || option.equals(collectors.getLast()))
        .toList();
  }

  /** Returns the maximum heap size of a node with this role, in bytes. */
  public long maxHeapBytes(Role role) {
    // There is always a match, because each profile sets the maximum heap size for each role.
    Matcher last =
        options(role).reversed().stream()
            .map(MAX_HEAP::matcher)
            .filter(Matcher::matches)
            .findFirst()
            .orElseThrow();
    String unit = last.group(2).toLowerCase(Locale.ROOT);
    int power = unit.isEmpty() ? 0 : "kmgt".indexOf(unit) + 1;
    return (long) Math.scalb(Double.parseDouble(last.group(1)), 10 * power);
  }

  private String ofRole(Role role) {
    return switch (role) {
      case CATALOG -> options.catalog();
      case ORDER -> options.order();
      case FRONTEND -> options.frontend();
    };
  }

  private String addedTo(Role role) {
    return switch (role) {
      case CATALOG -> added.catalog();
      case ORDER -> added.order();
      case FRONTEND -> added.frontend();
    };
  }
}
