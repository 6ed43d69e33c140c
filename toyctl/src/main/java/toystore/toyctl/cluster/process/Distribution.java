package toystore.toyctl.cluster.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import toystore.config.ReplicationSettings;
import toystore.config.Role;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The installed files from which toyctl starts nodes.
 *
 * @param home the directory that contains bin/ and config/
 * @param classPath the class path of the services
 * @param mains the main class of each role
 */
public record Distribution(Path home, String classPath, Map<Role, String> mains) {
  /**
   * The system property with the home directory. Its name does not begin with "toystore.", because
   * only settings have this prefix.
   */
  public static final String HOME = "toyctl.home";

  /** The name of the main class of toyctl, which this module must not import. */
  static final String TOYCTL_MAIN = "toystore.toyctl.cli.ToyctlMain";

  /** The names of the main classes of the services. toyctl must not import these classes. */
  private static final Map<Role, String> MAINS =
      Map.of(
          Role.CATALOG, "toystore.catalog.CatalogMain",
          Role.ORDER, "toystore.order.OrderMain",
          Role.FRONTEND, "toystore.frontend.FrontendMain");

  /** The JVM options of toyctl. {@code bin/toyctl} has the same options and explains each. */
  public static final List<String> JVM =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:Tier0InvokeNotifyFreqLog=11",
          "-XX:+UseSerialGC",
          "-XX:-UsePerfData",
          "--enable-native-access=ALL-UNNAMED",
          "-Djdk.reflect.useNativeAccessorOnly=true",
          "-Dpicocli.disable.closures=true",
          "-Dpicocli.converters.excludes=java.sql..+,java.time..+");

  public Distribution {
    mains = Map.copyOf(mains);
  }

  /** The distribution to which {@code bin/toyctl} belongs. */
  public static Distribution installed() {
    String home = System.getProperty(HOME);
    if (home == null) {
      throw new ToyctlException(
          ExitCode.FAILED, "distribution", "system property " + HOME + " is not set", "bin/toyctl");
    }
    Path lib = lib(Path.of(home));
    if (!Files.isDirectory(lib)) {
      throw new ToyctlException(
          ExitCode.FAILED, "distribution", lib + " is missing", "mvn -DskipTests package");
    }
    return new Distribution(Path.of(home), allIn(lib), MAINS);
  }

  /** The class path of a process that has no engine, and starts with these caches. */
  public String classPathWith(AotCaches caches) {
    return caches.use() != AotCaches.Use.NEITHER && hasOnlyItsJars()
        ? caches.mergedJar().toString()
        : classPath;
  }

  private boolean hasOnlyItsJars() {
    return classPath.equals(allIn(lib()));
  }

  /**
   * The class path of a node that uses these caches and this engine. Only the Ratis engine needs
   * libraries of its own. They are at the end, so that the AOT cache of the other libraries stays
   * valid.
   */
  String classPathWith(AotCaches caches, ReplicationSettings.Engine engine) {
    return switch (engine) {
      case BUILTIN -> classPathWith(caches);
      case RATIS -> classPathWith(caches) + File.pathSeparator + allIn(ratisLib());
    };
  }

  private Path ratisLib() {
    return directory(home).resolve("ratis");
  }

  /** The directory with all jars except those of the engine Ratis. */
  public Path lib() {
    return lib(home);
  }

  private static Path lib(Path home) {
    return directory(home).resolve("lib");
  }

  /** An unpacked archive has the files in its top directory, and a checkout where Maven writes. */
  private static Path directory(Path home) {
    return Files.isDirectory(home.resolve("lib")) ? home : home.resolve("toyctl/target/dist");
  }

  private static String allIn(Path lib) {
    return lib + File.separator + "*";
  }

  /**
   * The AOT caches of this distribution. Nodes do not use the caches if a test has changed the
   * class path, because a cache is valid only for the class path with which the cache was made.
   */
  public AotCaches aotCaches() {
    Path caches = directory(home).resolve("aot");
    return new AotCaches(
        caches,
        caches.resolve("merged.jar"),
        List.of(lib()),
        hasOnlyItsJars() ? AotCaches.Use.START_FROM : AotCaches.Use.NEITHER);
  }

  /**
   * The AOT caches of the replicas that use this engine. The build creates the caches for the
   * built-in engine. The caches for Ratis are created when a user starts a store with Ratis for the
   * first time.
   */
  public AotCaches aotCaches(ReplicationSettings.Engine engine) {
    AotCaches common = aotCaches();
    return switch (engine) {
      case BUILTIN -> common;
      case RATIS ->
          new AotCaches(
              common.directory().resolve("ratis"),
              common.mergedJar(),
              List.of(lib(), ratisLib()),
              common.use());
    };
  }

  /**
   * Whether the AOT caches for this engine must still be created. A distribution without any AOT
   * caches needs none, because somebody has built it without them on purpose.
   */
  public boolean lacksAotCaches(ReplicationSettings.Engine engine) {
    return aotCaches().areCurrent() && !aotCaches(engine).areCurrent();
  }

  /** The file with the products of a new catalog. */
  public Path shippedCatalog() {
    return home.resolve("config").resolve("catalog.csv");
  }

  /** The file that tells a JVM to compile less of the code that a node needs only at its start. */
  Path startOnlyCode() {
    return home.resolve("config").resolve("start-only-code.txt");
  }

  Path loggingConfig() {
    return home.resolve("config").resolve("logging.properties");
  }
}
