package toystore.toyctl.cluster.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ProcessLiveness;

@EnabledOnOs(OS.LINUX)
class SharedSessionTest {
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final List<String> SLEEP = List.of("sleep", "600");
  private static final int KILLED = 128 + 9;

  /** Contains the characters that have a meaning for a shell. */
  private static final String AWKWARD = "a 'b' \"c\" $HOME `id` $(id) \\ ; & | ( ) * ~ # !\nd";

  private final SharedSession session = new SharedSession();
  private final List<Process> started = new ArrayList<>();
  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void requireSetsid() {
    assumeThat(DetachedProcess.find("setsid", System.getenv("PATH"))).isPresent();
  }

  @AfterEach
  void endProcesses() {
    session.close();
    started.forEach(Process::destroyForcibly);
  }

  private Path log() {
    return directory.resolve(AWKWARD);
  }

  private Process start(List<String> command, Consumer<Map<String, String>> environment)
      throws IOException {
    Process process = session.start(command, log(), environment);
    started.add(process);
    return process;
  }

  private Process start(List<String> command) throws IOException {
    return start(command, _ -> {});
  }

  /** The id of the session, which is field 6 of the file {@code stat}; see proc(5). */
  private static String sessionOf(long pid) throws IOException {
    String stat = Files.readString(Path.of("/proc/" + pid + "/stat"), ISO_8859_1);
    return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[3];
  }

  @Test
  @DisplayName("The processes share a new session, and outlive the shell that started them")
  void processesShareANewSession() throws IOException {
    Process first = start(SLEEP);
    Process second = start(SLEEP);
    ProcessHandle shell = first.toHandle().parent().orElseThrow();

    session.close();

    await().atMost(DEADLINE).until(() -> !ProcessLiveness.isAlive(shell));
    assertThat(List.of(first, second)).allMatch(Process::isAlive);
    assertThat(sessionOf(first.pid()))
        .isEqualTo(sessionOf(second.pid()))
        .isNotEqualTo(sessionOf(ProcessHandle.current().pid()));
  }

  @Test
  @DisplayName("Arguments, variables and the path of the log reach the process unchanged")
  void shellChangesNoWord() throws IOException {
    Files.writeString(log(), "earlier|");
    String print = "printf '%s|' \"$1\" \"$2\" \"$ADDED\" \"${HOME-unset}\" >&2; exec sleep 600";

    var _ =
        start(
            List.of("/bin/sh", "-c", print, "sh", AWKWARD, ""),
            environment -> {
              environment.put("ADDED", AWKWARD);
              environment.remove("HOME");
            });

    await()
        .atMost(DEADLINE)
        .untilAsserted(
            () ->
                assertThat(Files.readString(log()))
                    .isEqualTo("earlier|" + AWKWARD + "||" + AWKWARD + "|unset|"));
  }

  @Test
  @DisplayName("Each process reports its own exit code, as often as a caller asks")
  void exitCodesAreReported() throws Exception {
    String waitForFile = "until [ -e \"$1\" ]; do sleep 0.05; done; exit 6";
    Path end = directory.resolve("end");
    Process ending = start(List.of("/bin/sh", "-c", waitForFile, "sh", end.toString()));
    Process killed = start(SLEEP);
    assertThatThrownBy(ending::exitValue).isInstanceOf(IllegalThreadStateException.class);

    Files.createFile(end);
    await().atMost(DEADLINE).until(() -> !ending.isAlive());
    // The shell notices the end when it runs its next command, and must remember the code.
    var _ = start(SLEEP);

    assertThat(killed.destroyForcibly().waitFor()).isEqualTo(KILLED);
    assertThat(ending.exitValue()).isEqualTo(6);
    assertThat(ending.exitValue()).isEqualTo(6);
  }

  @Test
  @DisplayName("If the shell is killed, its processes run on, and the next start fails")
  void killedShellIsReported() throws Exception {
    Process process = start(SLEEP);
    ProcessHandle shell = process.toHandle().parent().orElseThrow();

    var _ = shell.destroyForcibly();

    await().atMost(DEADLINE).until(() -> !ProcessLiveness.isAlive(shell));
    assertThat(process.isAlive()).isTrue();
    assertThatThrownBy(() -> start(SLEEP)).isInstanceOf(ToyctlException.class);
    assertThat(process.destroyForcibly().waitFor()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  @DisplayName("No process starts if its log cannot be opened")
  void unusableLogIsReported() {
    assertThatThrownBy(() -> session.start(SLEEP, directory.resolve("missing/log"), _ -> {}))
        .isInstanceOf(NoSuchFileException.class);
  }
}
