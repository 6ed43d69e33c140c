package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/**
 * The files that record what releases have stored and offered. A text file has one fact in each
 * line. Today's store can have more facts, but must not lack one.
 *
 * <p>To record a release, run this command on its commit, and commit the changed files:
 *
 * <pre>
 * mvn verify -Plong -Drelease.record=VERSION -Dtest='*StoredDataTest,Released*Test' \
 *     -Dsurefire.failIfNoSpecifiedTests=false
 * </pre>
 */
public final class ReleaseFiles {
  public static final Path DIRECTORY = Path.of("src/test/resources/toystore/tests/system/released");

  private static final String RECORDED_RELEASE = System.getProperty("release.record", "");

  private ReleaseFiles() {}

  static boolean isRecording() {
    return !RECORDED_RELEASE.isEmpty();
  }

  /** The path of a new file. The name of the recorded release replaces the star in the glob. */
  static Path newFile(String glob) throws IOException {
    Path file = DIRECTORY.resolve(glob.replace("*", RECORDED_RELEASE));
    Files.deleteIfExists(file);
    return file;
  }

  static List<Path> matching(String glob) throws IOException {
    Set<Path> found = new TreeSet<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(DIRECTORY, glob)) {
      files.forEach(found::add);
    }
    return List.copyOf(found);
  }

  /** Fails if a fact of the file is missing today. A recording only adds facts to the file. */
  static void assertKept(String name, Set<String> today) throws IOException {
    Path file = DIRECTORY.resolve(name);
    List<String> released = Files.readAllLines(file);
    assertThat(released.stream().filter(fact -> !today.contains(fact)))
        .as("facts of %s that no longer hold", file)
        .isEmpty();
    if (isRecording()) {
      Files.write(file, new TreeSet<>(today));
    } else {
      assertThat(released).as(name).isNotEmpty();
    }
  }

  /** Does the same as {@link #assertKept} for facts that a store does not show at every moment. */
  static void awaitKept(String name, Callable<Set<String>> observation) {
    Set<String> seen = new TreeSet<>();
    await()
        .atMost(Duration.ofSeconds(90))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              seen.addAll(observation.call());
              assertKept(name, seen);
            });
  }
}
