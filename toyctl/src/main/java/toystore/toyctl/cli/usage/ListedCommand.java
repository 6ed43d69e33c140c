package toystore.toyctl.cli.usage;

import java.util.Comparator;

/**
 * A command of {@code toyctl}, before it is set up.
 *
 * @param summary the line that the help of {@code toyctl} shows, or an empty text for none
 * @param type the class with the annotations of Picocli
 */
public record ListedCommand(Task task, String name, String summary, Class<?> type) {
  /** The order of the help, in which the commands of the core and of add-ons alternate. */
  public static final Comparator<ListedCommand> ORDER =
      Comparator.comparing(ListedCommand::task).thenComparingInt(ListedCommand::position);

  private int position() {
    int position = (" " + task.names + " ").indexOf(" " + name + " ");
    if (position < 0) {
      throw new IllegalStateException(task + " does not list the command " + name);
    }
    return position;
  }

  /** The groups of the help and the names of their commands, in their order. */
  public enum Task {
    RUN(
        "Run a store",
        "up down status run start stop restart rehearse top events logs"
            + " doctor config service supervise"),
    SELL("Sell", "product pool buy checkout order ticket report takings feed"),
    PROTECT("Protect the data", "backup archive verify heal token certs"),
    HOSTS("Run on several hosts", "member leader engine recover"),
    LABORATORY("Laboratory", "demo chaos check grade load bench evaluate simulate"),
    TOYCTL("This program", "build train completion manual version help");

    final String heading;

    private final String names;

    Task(String heading, String names) {
      this.names = names;
      this.heading = heading;
    }

    public ListedCommand command(String name, String summary, Class<?> type) {
      return new ListedCommand(this, name, summary, type);
    }
  }
}
