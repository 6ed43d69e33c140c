package toystore.toyctl.cli.context;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import toystore.internal.time.Deadline;

/** Lets the user end a repeating display on a terminal with the key q. */
public final class QuitKey {
  private static final Duration POLL = Duration.ofMillis(50);

  /**
   * A shell script that prints the terminal's current settings, and then makes the terminal deliver
   * each key at once, without waiting for Enter.
   *
   * <p>The script does nothing in a background job, because the terminal would suspend a background
   * job that changes its settings. To detect this case, the script compares its process group with
   * the terminal's foreground group, both from {@code /proc/PID/stat} (see proc(5)).
   */
  private static final String SINGLE_KEYS =
      "read -r _ _ _ _ group _ _ foreground _ </proc/$$/stat;"
          + " [ \"$group\" = \"$foreground\" ] && stty -g && stty -icanon -echo";

  private final boolean listens;

  /**
   * Switches the terminal, if there is one, to delivering single keys. A shutdown hook restores the
   * terminal's settings when this process ends, even after Ctrl-C.
   */
  public QuitKey(CommandOutput output) {
    String before = output.isTerminal() ? onTerminal("/bin/sh", "-c", SINGLE_KEYS) : "";
    listens = !before.isEmpty();
    if (listens) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> onTerminal("stty", before)));
    }
  }

  /**
   * Runs a command with the terminal as its input. Returns the command's output, or an empty string
   * if the command cannot run.
   */
  private static String onTerminal(String... command) {
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectInput(Redirect.INHERIT).redirectError(Redirect.DISCARD);
    try {
      return new String(builder.start().getInputStream().readAllBytes(), UTF_8).strip();
    } catch (IOException _) {
      return "";
    }
  }

  /** Waits for the given time, or until the user presses q. Returns whether the user pressed q. */
  public boolean pressedWithin(Duration time) throws IOException, InterruptedException {
    Deadline end = Deadline.in(time);
    while (!end.passed()) {
      while (listens && System.in.available() > 0) {
        if (Character.toLowerCase(System.in.read()) == 'q') {
          return true;
        }
      }
      end.pause(POLL);
    }
    return false;
  }
}
