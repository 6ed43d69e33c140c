package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.tests.support.programs.Programs;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.SourceTree;
import toystore.toyctl.cluster.process.DetachedProcess;

/**
 * Runs the tests of {@link ExtensionUsers} in other JVMs. Their archive has only a link to the
 * launcher of this checkout. {@code .ci/check-spring} tests the published archive.
 */
@Tag("slow")
class ToyStoreExtensionTest {
  private static final Duration LIMIT = Duration.ofMinutes(4);

  @TempDir private Path temp = Path.of("");

  /** The temporary directory of the other JVM. Each process of its stores names it. */
  private Path stores = Path.of("");

  @BeforeEach
  void createTheDirectoryOfStores() throws IOException {
    stores = Files.createDirectory(temp.resolve("with a space"));
  }

  @AfterEach
  void killWhatAFailureHasLeft() {
    processes().forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  @DisplayName(
      "Test classes share an empty store that survives their faults, and ends with the JVM")
  void classesShareAStore() throws Exception {
    ProcessBuilder tests =
        tests(launcher(), ExtensionUsers.WithFaults.class, ExtensionUsers.AfterFaults.class);

    assertThat(Programs.run(tests, LIMIT)).contains("passed: 2");
    assertThat(processes()).isEmpty();
    assertThat(stores).isEmptyDirectory();
  }

  @Test
  @LongSuite.Manual
  @DisplayName(
      "A fresh store serves one class from a static field, and one test from another field")
  void freshStoresEndWithTheirOwners() throws Exception {
    ProcessBuilder tests = tests(launcher(), ExtensionUsers.WithFreshStores.class);

    assertThat(Programs.run(tests, LIMIT)).contains("passed: 2", "directories left: 0");
  }

  @Test
  @LongSuite.Manual
  @DisplayName("After kill -9 of the tests' JVM, no process and no file is left")
  void killedJvmLeavesNothing() throws Exception {
    Process tests = tests(launcher(), ExtensionUsers.Endless.class).start();
    assertThat(tests.inputReader().lines().anyMatch("the store runs"::equals)).isTrue();
    assertThat(nodes()).isEqualTo(5);

    tests.destroyForcibly();

    awaitNothingLeft();
  }

  @Test
  @LongSuite.Manual
  @DisplayName(
      "Nothing is left if the tests' group and descendants are killed while the store starts")
  void killedTreeLeavesNothing() throws Exception {
    ProcessBuilder builder = tests(launcher(), ExtensionUsers.Endless.class);
    builder.command().addAll(0, DetachedProcess.detachPrefix());
    Process tests = builder.start();
    await().until(() -> nodes() > 0);

    List<ProcessHandle> descendants = tests.descendants().toList();
    // Without setsid, the JVM leads no group.
    Programs.run("bash", "-c", "kill -9 -- -$0 || kill -9 $0", Long.toString(tests.pid()));
    descendants.forEach(ProcessHandle::destroyForcibly);

    awaitNothingLeft();
  }

  @Test
  @DisplayName("If the store does not start, the test fails with the reason, and nothing is left")
  void failedStartNamesItsReason() throws Exception {
    Path broken = Files.writeString(temp.resolve("broken"), "echo 'the disk is full' >&2; exit 1");
    ProcessBuilder tests = tests(broken, ExtensionUsers.Endless.class);

    assertThatThrownBy(() -> Programs.run(tests, LIMIT))
        .hasMessageContaining("a command for the test store has failed: the disk is full");
    assertThat(stores).isEmptyDirectory();
  }

  private static Path launcher() {
    return SourceTree.HOME.resolve("bin/toyctl");
  }

  private ProcessBuilder tests(Path launcher, Class<?>... classes) throws Exception {
    Path bin = Files.createDirectories(temp.resolve("toystore/bin"));
    Files.createSymbolicLink(bin.resolve("toyctl"), launcher);
    Programs.run(
        "tar", "-C", temp.toString(), "-czf", temp + "/toystore-distribution.tar.gz", "toystore");
    List<String> command = Programs.java(ExtensionUsers.class, "-Djava.io.tmpdir=" + stores);
    int classPath = command.indexOf("-cp") + 1;
    command.set(classPath, temp + File.pathSeparator + command.get(classPath));
    Stream.of(classes).map(Class::getName).forEach(command::add);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    // A shop may have such a variable, which the store would refuse as an unknown setting.
    builder.environment().put("TOYSTORE_URL", "of the shop");
    return builder;
  }

  private void awaitNothingLeft() {
    await().atMost(LIMIT).untilAsserted(() -> assertThat(processes()).isEmpty());
    assertThat(stores).isEmptyDirectory();
  }

  private long nodes() {
    return processes().stream().filter(process -> names(process, " --node ")).count();
  }

  private List<ProcessHandle> processes() {
    return ProcessHandle.allProcesses()
        .filter(process -> names(process, stores.toString()))
        .toList();
  }

  private static boolean names(ProcessHandle process, String text) {
    return process.info().commandLine().orElse("").contains(text);
  }
}
