package toystore.toyctl.cluster.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import toystore.db.log.files.DurableFiles;

/**
 * The ahead-of-time (AOT) caches of the distribution (JEP 514). Each node role has a cache that
 * contains loaded and linked classes, and method profiles from a training run. A cache halves the
 * CPU time that a node needs to start.
 *
 * <p>The JVM ignores a cache that another JVM made. However, JDK 25 uses cached classes even if
 * their jar has changed after the training run (JDK-8377932). Therefore a <em>stamp</em>, which is
 * a checksum of the jars and the JDK's version, is stored next to the caches. Nodes start without
 * caches if the current stamp differs from the stored one. Only the script {@code bin/toyctl}
 * computes stamps, because the script needs the stamp before any JVM runs.
 *
 * @param directory the directory of the caches
 * @param script the path of {@code bin/toyctl}
 * @param jars the names of the distribution's directories with the jars from which the caches are
 *     made
 * @param use whether processes start from the cache of their role, write it, or do neither
 */
public record AotCaches(Path directory, Path script, List<String> jars, Use use) {
  /** The name of the AOT cache for {@code toyctl}. */
  public static final String TOYCTL = "toyctl";

  /** The name of the AOT cache for a process with several nodes. */
  public static final String SHARED = "shared";

  private static final String WITHOUT_PROFILES = "without-profiles";
  private static final String NEW = ".new";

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
    return new AotCaches(directory, script, jars, Use.WRITE);
  }

  /** Returns a copy of this object for processes that neither use nor write caches. */
  public AotCaches none() {
    return new AotCaches(directory, script, jars, Use.NEITHER);
  }

  /** Returns these caches, or {@link #none} if the jars have changed since the caches were made. */
  AotCaches ifCurrent() {
    return use == Use.START_FROM && !areCurrent() ? none() : this;
  }

  /** The JVM options with which a process uses or writes the cache with this name. */
  public List<String> options(String name) {
    return switch (use) {
      case WRITE -> withCommonOptions("-XX:AOTCacheOutput=" + written(name));
      case START_FROM ->
          Files.isReadable(file(name))
              ? withCommonOptions("-XX:AOTCache=" + file(name))
              : List.of();
      case NEITHER -> List.of();
    };
  }

  /** Whether the caches were made from the current jars, by this JDK. */
  public boolean areCurrent() {
    try {
      return Files.readString(stampFile(), UTF_8).equals(stamp());
    } catch (IOException _) {
      // There are no caches, or a build is currently replacing the jars.
      return false;
    }
  }

  /**
   * Returns whether the caches are current and were made by a training run under load. A training
   * run without load is shorter, but its caches lack the method profiles of a busy store.
   */
  public boolean haveProfiles() {
    return !Files.exists(directory.resolve(WITHOUT_PROFILES)) && areCurrent();
  }

  /** Records whether the training run that made the caches ran under load. */
  public void markProfiles(boolean underLoad) throws IOException {
    if (underLoad) {
      Files.deleteIfExists(directory.resolve(WITHOUT_PROFILES));
    } else {
      DurableFiles.replaceShared(directory.resolve(WITHOUT_PROFILES), new byte[0]);
    }
  }

  private Path stampFile() {
    return directory.resolve("stamp");
  }

  /**
   * Computes the stamp of the current jars and JDK. Also resets the modification times of the jars
   * to one fixed time, because a JVM accepts a cache only if the jars have the same times as in the
   * training run.
   */
  public String stamp() throws IOException {
    return LauncherScript.ask(script, "cache-stamp", jars, "compute the stamp of the jars");
  }

  /**
   * Stores the {@linkplain #stamp() stamp} next to the caches. The caller passes the stamp that it
   * computed before the training run.
   */
  public void writeStamp(String stamp) throws IOException {
    DurableFiles.replaceShared(stampFile(), stamp.getBytes(UTF_8));
  }

  /** Deletes the stamp. No process then starts from these caches. */
  public void deleteStamp() throws IOException {
    Files.deleteIfExists(stampFile());
  }

  private static List<String> withCommonOptions(String option) {
    return List.of(
        option,
        // Without these two options, JDK 25 stores machine code in the cache, and may later run
        // that code on a CPU that lacks some of its instructions.
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-AOTAdapterCaching",
        // The JVM ignores a cache that it cannot use, so its warnings help nobody.
        "-Xlog:aot*=off",
        "-Xlog:cds*=off");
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
      // A JVM that was killed during training leaves this intermediate file, from which it would
      // have built the cache.
      Files.deleteIfExists(Path.of(written(name) + ".config"));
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
