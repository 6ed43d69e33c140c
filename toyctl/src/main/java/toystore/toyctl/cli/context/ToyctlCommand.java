package toystore.toyctl.cli.context;

import java.util.concurrent.Callable;

/**
 * A command of {@code toyctl}, whose result is its exit code. Picocli creates the command and sets
 * its options, so it needs no constructor.
 */
@SuppressWarnings("NullAway.Init")
public abstract class ToyctlCommand implements Callable<Integer> {
  protected CommandContext context;
  protected CommandOutput output;

  /** Called just before {@link #call}, so the initializer of a field cannot use the context. */
  public final void setContext(CommandContext context) {
    this.context = context;
    this.output = context.output();
  }
}
