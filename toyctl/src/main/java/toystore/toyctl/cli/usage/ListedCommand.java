package toystore.toyctl.cli.usage;

import java.util.Comparator;

/**
 * An entry in the list of toyctl's commands. It describes a command without the cost of creating it
 * with Picocli.
 *
 * @param summary the line that {@code toyctl --help} shows for the command, or an empty string to
 *     leave the command out
 * @param type the class that implements the command and has its Picocli annotations
 */
public record ListedCommand(Task task, String name, String summary, Class<?> type) {
  /**
   * Sorts commands in the order in which the help lists them. The order is defined centrally in
   * {@link Task}, because the help interleaves the commands of the core and of the add-ons.
   */
  public static final Comparator<ListedCommand> ORDER =
      Comparator.comparing(ListedCommand::task).thenComparingInt(ListedCommand::position);

  private int position() {
    int position = (" " + task.names + " ").indexOf(" " + name + " ");
    if (position < 0) {
      throw new IllegalStateException(task + " does not list the command " + name);
    }
    return position;
  }

  /**
   * The sections of the help's command list, in display order. Each has a heading and the names of
   * its commands, also in display order.
   */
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
