package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ProcessLiveness;

/**
 * Starts several processes in one new session of the operating system; see setsid(2).
 *
 * <p>Linux can divide the CPU time between sessions before it looks at the priorities of threads
 * (autogroups; see sched(7)). If each node had its own session, the compiler of one node would
 * delay the requests of another node, however low its priority was (decision 22).
 *
 * <p>A process cannot join an existing session; it can only inherit one. This class therefore
 * starts a shell in a new session, and lets the shell start the processes. The shell ends when this
 * object is closed or this process ends; the other processes continue to run. On a system without
 * the program {@code setsid}, this class does the same as {@link DetachedProcess}.
 */
public final class SharedSession implements ProcessStarter, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(SharedSession.class.getName());

  /** The charset of file names and arguments. */
  private static final Charset CHARSET = Charset.forName(System.getProperty("native.encoding"));

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(10);

  private final Optional<Path> setsid = DetachedProcess.find("setsid", System.getenv("PATH"));
  private @Nullable Shell shell;

  /** The running shell, which reads commands from its standard input. */
  private record Shell(Process process, Map<String, String> environment) {
    static Shell start(Path setsid) throws IOException {
      ProcessBuilder builder =
          new ProcessBuilder(setsid.toString(), "/bin/sh", "-s")
              .redirectError(ProcessBuilder.Redirect.DISCARD);
      DetachedProcess.prepare(builder.environment());
      Process process = builder.start();
      return new Shell(process, builder.environment());
    }

    /** Runs commands that print one number, and returns this number. */
    synchronized int ask(String commands) throws IOException {
      Thread watchdog = Thread.ofVirtual().start(this::killAfterTimeout);
      try {
        process.getOutputStream().write((commands + "\n").getBytes(CHARSET));
        process.getOutputStream().flush();
        String line = process.inputReader(CHARSET).readLine();
        if (line == null) {
          throw new IOException("the shell has ended");
        }
        return Integer.parseInt(line);
      } catch (NumberFormatException e) {
        throw new IOException("the shell has not printed a number", e);
      } finally {
        watchdog.interrupt();
      }
    }

    /** A read from a pipe has no time limit, but it ends when the writer ends. */
    private void killAfterTimeout() {
      try {
        Thread.sleep(TIMEOUT);
        process.destroyForcibly();
      } catch (InterruptedException _) {
        // The shell has answered.
      }
    }

    /** Waits until a child of the shell has ended, and returns its exit code. */
    int exitCode(long pid) throws IOException {
      return ask("wait " + pid + "; echo $?");
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>The exit code of the process is known only until this object is closed. The shell may drop
   * environment variables whose names contain other characters than letters, digits and "_".
   *
   * @throws IOException if the log cannot be opened
   * @throws ToyctlException if the shell does not start the process
   */
  @Override
  public synchronized Process start(
      List<String> command, Path log, Consumer<Map<String, String>> environment)
      throws IOException {
    if (setsid.isEmpty()) {
      return DetachedProcess.start(command, log, environment);
    }
    // The shell would not say why it cannot open the log.
    Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
    if (shell == null) {
      shell = Shell.start(setsid.get());
    }
    Map<String, String> wanted = new HashMap<>(shell.environment());
    environment.accept(wanted);
    try {
      int pid = shell.ask(script(command, log, shell.environment(), wanted));
      Optional<ProcessHandle> handle = ProcessHandle.of(pid);
      if (handle.isEmpty()) {
        throw new IOException("the process ended at once with exit code " + shell.exitCode(pid));
      }
      return new Child(shell, handle.get());
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.FAILED, "/bin/sh could not start a node", ErrorText.reason(e), "tail " + log, e);
    }
  }

  /** The shell commands that start a process in the background, and print its pid. */
  private static String script(
      List<String> command, Path log, Map<String, String> inherited, Map<String, String> wanted) {
    StringBuilder script = new StringBuilder("(");
    for (String name : inherited.keySet()) {
      if (!wanted.containsKey(name)) {
        script.append("unset ").append(ShellWord.alwaysQuoted(name)).append("; ");
      }
    }
    for (Map.Entry<String, String> variable : wanted.entrySet()) {
      if (!variable.getValue().equals(inherited.get(variable.getKey()))) {
        script.append("export ").append(ShellWord.alwaysQuoted(variable.getKey()));
        script.append('=').append(ShellWord.alwaysQuoted(variable.getValue())).append("; ");
      }
    }
    script.append("exec");
    for (String word : command) {
      script.append(' ').append(ShellWord.alwaysQuoted(word));
    }
    script.append(") </dev/null >>").append(ShellWord.alwaysQuoted(log.toString()));
    return script.append(" 2>&1 & echo $!").toString();
  }

  /** Ends the shell. The processes that it has started continue to run. */
  @Override
  public synchronized void close() {
    if (shell != null) {
      shell.process().destroy();
    }
  }

  /** A process whose parent is the shell. */
  private static final class Child extends Process {
    private final Shell parent;
    private final ProcessHandle handle;
    private boolean ended;
    private @Nullable Integer exitCode;

    Child(Shell parent, ProcessHandle handle) {
      this.parent = parent;
      this.handle = handle;
    }

    @Override
    public ProcessHandle toHandle() {
      return handle;
    }

    @Override
    public synchronized boolean isAlive() {
      // While the shell removes an ended process, the process looks alive again for a moment.
      ended = ended || !ProcessLiveness.isAlive(handle);
      return !ended;
    }

    @Override
    public synchronized int exitValue() {
      if (isAlive()) {
        throw new IllegalThreadStateException("process " + pid() + " is running");
      }
      // The shell reports an exit code only once.
      if (exitCode == null) {
        try {
          exitCode = parent.exitCode(pid());
        } catch (IOException e) {
          LOG.log(Level.DEBUG, "the exit code of process " + pid() + " is unknown", e);
          exitCode = ExitCode.FAILED;
        }
      }
      return exitCode;
    }

    @Override
    public int waitFor() throws InterruptedException {
      while (isAlive()) {
        Thread.sleep(POLL);
      }
      return exitValue();
    }

    @Override
    public void destroy() {
      var _ = handle.destroy();
    }

    @Override
    public Process destroyForcibly() {
      var _ = handle.destroyForcibly();
      return this;
    }

    @Override
    public OutputStream getOutputStream() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
      return InputStream.nullInputStream();
    }
  }
}
