package toystore.toyctl.cluster.process;

import toystore.db.log.files.DurableFiles;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The ahead-of-time (AOT) caches of the distribution (JEP 514). Each role has a cache that contains
 * loaded and linked classes, and profiles from a training run. A cache halves the CPU time that a
 * node needs to start. The JVM ignores a cache that another JVM made. However, JDK 25 uses cached
 * classes even if their jar has changed after the training run (JDK-8377932). Therefore a stamp
 * (names, sizes and times of the jars) is stored next to the caches, and nodes start without caches
 * if the stamp differs from the present jars.
 *
 * <p>A process that uses or writes a cache has the merged jar on its class path instead of the
 * single jars. The training creates this jar, and the stamp also shows whether it is current.
 *
 * @param directory the directory of the caches
 * @param mergedJar the jar with the contents of all jars except those of the engine Ratis
 * @param jars the directories of the jars from which the caches are made
 * @param use whether processes start from the cache of their role, write it, or do neither
 */
public record AotCaches(Path directory, Path mergedJar, List<Path> jars, Use use) {
  private static final String NEW = ".new";

  /** The name of the file that describes a JDK. */
  private static final String RELEASE = "release";

  public AotCaches {
    jars = List.copyOf(jars);
  }

  /** How a process uses the cache of its role. */
  enum Use {
    START_FROM,
    /** The process is in a training run, and writes the cache when it ends. */
    WRITE,
    NEITHER
  }

  /** Returns a copy of this object for processes that write new caches when they end. */
  public AotCaches training() {
    return new AotCaches(directory, mergedJar, jars, Use.WRITE);
  }

  /** Returns a copy of this object for processes that neither use nor write caches. */
  public AotCaches none() {
    return new AotCaches(directory, mergedJar, jars, Use.NEITHER);
  }

  /** Returns these caches, or {@link #none} if the jars have changed since the caches were made. */
  AotCaches ifCurrent() {
    return use == Use.START_FROM && !areCurrent() ? none() : this;
  }

  /** The JVM options with which a process uses or writes the cache with this name. */
  public List<String> options(String name) {
    return switch (use) {
      case WRITE -> silently("-XX:AOTCacheOutput=" + written(name));
      case START_FROM ->
          Files.isReadable(file(name)) ? silently("-XX:AOTCache=" + file(name)) : List.of();
      case NEITHER -> List.of();
    };
  }

  /** Whether the caches and the merged jar were made from the current jars, by this JDK. */
  public boolean areCurrent() {
    try {
      return Files.isReadable(mergedJar)
          && isSameJdk()
          && Files.readString(stampFile(), UTF_8).equals(stamp());
    } catch (IOException _) {
      // A build might be replacing the jars at this moment. The process starts without a cache.
      return false;
    }
  }

  private boolean isSameJdk() throws IOException {
    Path recorded = directory.resolve(RELEASE);
    return !Files.exists(recorded) || Files.mismatch(recorded, jdkRelease()) < 0;
  }

  private static Path jdkRelease() {
    return Path.of(System.getProperty("java.home"), RELEASE);
  }

  private Path stampFile() {
    return directory.resolve("jars");
  }

  /** Computes the {@linkplain #stamp(Path) stamp} of all jars from which the caches are made. */
  public String stamp() throws IOException {
    StringBuilder stamp = new StringBuilder();
    for (Path lib : jars) {
      stamp.append(stamp(lib));
    }
    return stamp.toString();
  }

  /**
   * Computes the stamp of the jars in a directory. The stamp has one line for each jar, sorted by
   * name. A line contains the name, the size in bytes, and the modification time in seconds since
   * 1970. {@code bin/toyctl} computes the same stamp.
   */
  public static String stamp(Path jars) throws IOException {
    try (Stream<Path> files = Files.list(jars)) {
      StringBuilder stamp = new StringBuilder();
      for (Path jar : files.sorted(Comparator.comparing(Path::toString)).toList()) {
        stamp
            .append(jar.getFileName())
            .append(' ')
            .append(Files.size(jar))
            .append(' ')
            .append(Files.getLastModifiedTime(jar).to(TimeUnit.SECONDS))
            .append('\n');
      }
      return stamp.toString();
    }
  }

  /**
   * Stores two files next to the caches: the {@linkplain #stamp() stamp} of the jars from which the
   * caches were made, and a copy of the file that describes the JDK. With these files, {@code
   * bin/toyctl} detects caches that were made from other jars or with another JDK.
   */
  public void writeStamp(String stamp) throws IOException {
    Path jdk = jdkRelease();
    if (Files.exists(jdk)) {
      Files.copy(jdk, directory.resolve(RELEASE), StandardCopyOption.REPLACE_EXISTING);
    }
    Files.writeString(stampFile(), stamp, UTF_8);
  }

  /**
   * Deletes the stamp, and the checksums with which {@code bin/toyctl} recognizes copies of the
   * same jars. No process then starts from these caches or from the merged jar.
   */
  public void deleteStamp() throws IOException {
    Files.deleteIfExists(directory.resolve("checksums"));
    Files.deleteIfExists(stampFile());
  }

  // The JVM ignores a cache that it cannot use, so these options switch off its warnings.
  private static List<String> silently(String option) {
    return List.of(option, "-Xlog:aot*=off", "-Xlog:cds*=off");
  }

  private Path file(String name) {
    return directory.resolve(name + ".aot");
  }

  private Path written(String name) {
    return directory.resolve(name + ".aot" + NEW);
  }

  /** Deletes new cache files that an earlier training run has left behind. */
  public void deleteWritten(List<String> names) throws IOException {
    for (String name : names) {
      Files.deleteIfExists(written(name));
    }
  }

  /**
   * Replaces a cache with the new cache that a training run has written.
   *
   * @throws IOException if the new cache cannot be moved, or is empty because the JVM of the
   *     training run crashed
   */
  public void adopt(String name) throws IOException {
    if (Files.size(written(name)) == 0) {
      throw new IOException("the JVM has not written the AOT cache " + written(name));
    }
DurableFiles.syncAll(written(name));
DurableFiles.rename(written(name), file(name));
  }
}
