package toystore.toyctl.cli.context;

import java.util.concurrent.Callable;

/**
 * A command of {@code toyctl}, whose result is its exit code. Picocli creates the command and sets
 * its options, so it needs no constructor.
 */
public abstract class ToyctlCommand implements Callable<Integer> {
  /** Set just before {@link #call}, so the initializer of a field cannot use it. */
  @SuppressWarnings("NullAway.Init")
  protected CommandContext context;

  public final void setContext(CommandContext context) {
    this.context = context;
  }
}
