package toystore.toyctl.cluster.process;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import toystore.db.log.files.DurableFiles;
import toystore.internal.text.FailureText;
import toystore.settings.ReplicationSettings;
import toystore.settings.Role;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The installed files from which toyctl starts nodes.
 *
 * @param home the directory that contains bin/ and config/
 * @param classPath the class path with all jars
 * @param mains the main class of each role
 */
public record Distribution(Path home, String classPath, Map<Role, String> mains) {
  /**
   * The system property with the home directory. Its name does not begin with "toystore.", because
   * only settings have this prefix.
   */
  public static final String HOME = "toyctl.home";

  /** The name of the main class of toyctl. This package must not import that class. */
  static final String TOYCTL_MAIN = "toystore.toyctl.cli.ToyctlMain";

  /** The name of the main class of a process with several nodes. */
  static final String SHARED_MAIN = "toystore.node.SharedProcess";

  /** The names of the main classes of the services. toyctl must not import these classes. */
  private static final Map<Role, String> MAINS =
      Map.of(
          Role.CATALOG, "toystore.catalog.CatalogMain",
          Role.ORDER, "toystore.order.OrderMain",
          Role.FRONTEND, "toystore.frontend.FrontendMain");

  /**
   * The JVM options of toyctl. The script {@code bin/toyctl} has the same options and explains each
   * of them.
   */
  public static final List<String> JVM =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          "-XX:UserThreadWaitAttemptsAtExit=0",
          "--enable-native-access=ALL-UNNAMED");

  public Distribution {
    mains = Map.copyOf(mains);
  }

  /** Returns the distribution whose {@code bin/toyctl} has started this process. */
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

  /**
   * Returns the class path for a toyctl process. A process that uses or writes ahead-of-time (AOT)
   * caches gets the jar that {@link #writeClassPathJar} writes.
   */
  String classPathWith(AotCaches caches) {
    return caches.use() != AotCaches.Use.NEITHER && hasOnlyItsJars()
        ? classPathJar().toString()
        : classPath;
  }

  private Path classPathJar() {
    return directory(home).resolve("aot/classpath.jar");
  }

  /**
   * Writes a jar whose manifest lists all jars of {@link #lib} in a fixed order. A JVM accepts an
   * AOT cache only if the class path has the same order as in the training run that made the cache.
   * The order of {@code lib/*} can change when the distribution is copied.
   */
  public void writeClassPathJar() throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    try (Stream<Path> jars = Files.list(lib())) {
      List<String> paths =
          jars.map(jar -> "../lib/" + jar.getFileName())
              .filter(path -> path.endsWith(".jar"))
              .sorted()
              .toList();
      manifest.getMainAttributes().putValue("Class-Path", String.join(" ", paths));
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
      ZipEntry entry = new ZipEntry(JarFile.MANIFEST_NAME);
      // With a fixed timestamp, the same list of jars always gives the same bytes. So a training
      // run for one engine can rewrite this jar without invalidating the AOT caches of another
      // engine.
      entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
      jar.putNextEntry(entry);
      manifest.write(jar);
    }
    DurableFiles.replaceShared(classPathJar(), bytes.toByteArray());
  }

  /**
   * The command line of a JVM that runs classes of toyctl, without the main class.
   *
   * @return a list that the caller can extend
   */
  public List<String> toyctlJvm(AotCaches caches) {
    List<String> command = java(Runtime.version());
    command.addAll(JVM);
    command.addAll(caches.options(AotCaches.TOYCTL));
    command.addAll(List.of("-D" + HOME + "=" + home, "-cp", classPathWith(caches)));
    return command;
  }

  /**
   * The command line of the program that prints the orders in an H2 file, without its arguments.
   *
   * @return a list that the caller can extend
   */
  public List<String> orderFileDump() {
    List<String> command = java(Runtime.version());
    command.addAll(JVM);
    command.addAll(List.of("-cp", classPath(Role.ORDER, ReplicationSettings.Engine.BUILTIN)));
    command.add("toystore.order.log.table.OrderFileDump");
    return command;
  }

  /**
   * Returns the beginning of a JVM's command line. A JDK newer than 25 is told to ignore unknown
   * options, because it may have dropped an option that the store uses. JDK 25 supports all options
   * of the store, so it is left to reject unknown options. This catches a mistyped JVM option in
   * the settings.
   *
   * @return a list that the caller can extend
   */
  List<String> java(Runtime.Version version) {
    List<String> command = new ArrayList<>(List.of(javaExecutable()));
    if (version.feature() > 25) {
      command.add("-XX:+IgnoreUnrecognizedVMOptions");
    }
    return command;
  }

  /**
   * Returns the {@code java} executable of this process. If a JDK update has removed that file,
   * asks {@code bin/toyctl} to find another JDK.
   */
  private String javaExecutable() {
    Path own = Path.of(System.getProperty("java.home"), "bin", "java");
    if (Files.isExecutable(own)) {
      return own.toString();
    }
    try {
      String other =
          LauncherScript.ask(home.resolve("bin/toyctl"), "java-home", List.of(), "find another");
      return Path.of(other.strip(), "bin", "java").toString();
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.FAILED, "JDK", own + " is gone, and " + FailureText.reason(e), null, e);
    }
  }

  private boolean hasOnlyItsJars() {
    return classPath.equals(allIn(lib()));
  }

  /**
   * Returns the class path of a node. It consists of the jar of the node's service, whose manifest
   * lists the libraries that the service needs. The Ratis libraries, if needed, are appended at the
   * end, so that an AOT cache that was made without them stays valid.
   */
  String classPath(Role role, ReplicationSettings.Engine engine) {
    String service = hasOnlyItsJars() ? serviceJar(role).toString() : classPath;
    return role != Role.FRONTEND && engine == ReplicationSettings.Engine.RATIS
        ? service + File.pathSeparator + allIn(ratisLib())
        : service;
  }

  /**
   * Returns the class path of a process that runs several nodes. It begins with the class path of
   * the front end, so that the process can use the front end's AOT cache.
   */
  String sharedClassPath(ReplicationSettings.Engine engine) {
    return String.join(
        File.pathSeparator,
        classPath(Role.FRONTEND, engine),
        classPath(Role.CATALOG, ReplicationSettings.Engine.BUILTIN),
        classPath(Role.ORDER, engine));
  }

  private Path serviceJar(Role role) {
    String pattern = "toystore-" + NodeLauncher.roleName(role) + "-*.jar";
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib(), pattern)) {
      for (Path jar : jars) {
        return jar;
      }
    } catch (IOException _) {
      // A build is currently replacing the jars.
    }
    throw new ToyctlException(
        ExitCode.FAILED, "distribution", lib().resolve(pattern) + " is missing", "toyctl build");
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

  /**
   * Returns the directory that contains {@code lib/}. In an unpacked distribution archive, this is
   * the home directory itself. In a source tree, it is Maven's output directory.
   */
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
        home.resolve("bin/toyctl"),
        List.of("lib"),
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
              common.script(),
              List.of("lib", "ratis"),
              common.use());
    };
  }

  /**
   * Returns the AOT cache for a process that runs several nodes. This cache exists only after a
   * user has run {@code toyctl train} for a store with {@code jvm.one-process}.
   */
  public AotCaches sharedAotCaches(ReplicationSettings.Engine engine) {
    AotCaches roles = aotCaches(engine);
    return new AotCaches(
        roles.directory().resolve(AotCaches.SHARED), roles.script(), roles.jars(), roles.use());
  }

  /**
   * Returns whether the AOT caches for this engine still need a training run under load. Returns
   * false if the distribution has no valid AOT caches at all, because that is taken to mean that
   * somebody has built it without them on purpose.
   */
  public boolean lacksAotCaches(ReplicationSettings.Engine engine) {
    return aotCaches().areCurrent() && !aotCaches(engine).haveProfiles();
  }

  /**
   * Returns the files and directories that must be copied to install this distribution on another
   * host. Omits those that do not exist.
   */
  public List<Path> parts() {
    return Stream.concat(
            Stream.of("LICENSE", "bin", "config", "docs", "grafana").map(home::resolve),
            Stream.of("lib", "ratis", "aot", "man", "completion").map(directory(home)::resolve))
        .filter(Files::exists)
        .toList();
  }

  /** Returns the default file with the products of a new catalog. */
  public Path shippedCatalog() {
    return home.resolve("config").resolve("catalog.csv");
  }

  Path loggingConfig() {
    return home.resolve("config").resolve("logging.properties");
  }

  /**
   * The directory {@code data} next to the directory {@code bin}, so that commands find the same
   * store from any working directory.
   */
  public static Path defaultData() {
    Path here = Path.of("data");
    String home = System.getProperty(HOME);
    return home == null || Path.of(home, "data").equals(here.toAbsolutePath())
        ? here
        : Path.of(home, "data");
  }
}
