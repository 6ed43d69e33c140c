package toystore.toyctl.cli.context;

import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/** The option {@code --watch}, which repeats a read-only command every second. */
public final class WatchOption {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  @Option(names = "--watch", description = "Repeat the command every second until you press q.")
  private boolean watch;

  /**
   * Runs the command once, or with {@code --watch} repeatedly until the user quits. Returns the
   * exit code of the last run.
   */
  public int repeat(CommandContext context, Callable<Integer> command) throws Exception {
    if (!watch) {
      return command.call();
    }
    QuitKey quit = new QuitKey(context.output());
    while (true) {
      context.output().beginScreen();
      int exitCode = command.call();
      context.clients().disconnect();
      context.output().endProgress();
      if (!context.output().hasReader() || quit.pressedWithin(INTERVAL)) {
        return exitCode;
      }
    }
  }
}
