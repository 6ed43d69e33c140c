package toystore.toyctl.cli.usage;

import java.util.function.Supplier;

/**
 * A command of {@code toyctl}, before it is set up.
 *
 * @param summary the line that the help of {@code toyctl} shows, or an empty text for none
 * @param command creates an annotated object or a {@code CommandLine}. Do not use a reference to a
 *     constructor of a Picocli class. Their class files have an old version, and JDK 25 crashes
 *     when it writes such a reference to an AOT cache.
 */
public record ListedCommand(Task task, String name, String summary, Supplier<Object> command) {
  /** The groups of the help, in their order. */
  public enum Task {
    RUN("Run a store"),
    SELL("Sell"),
    PROTECT("Protect the data"),
    HOSTS("Run on several hosts"),
    LABORATORY("Laboratory"),
    TOYCTL("This program");

    final String heading;

    Task(String heading) {
      this.heading = heading;
    }

    public ListedCommand command(String name, String summary, Supplier<Object> command) {
      return new ListedCommand(this, name, summary, command);
    }
  }
}
