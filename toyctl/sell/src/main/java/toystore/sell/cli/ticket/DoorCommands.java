package toystore.sell.cli.ticket;

import static java.util.Objects.requireNonNullElse;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.internal.text.ProductName;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.Ticket;
import toystore.sell.cli.setup.PoolReader;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WatchOption;
import toystore.toyctl.cli.order.KeyOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.TicketText;

/**
 * The commands that admit tickets at a door, and count the admitted tickets. A door is named after
 * its pool, or after the product if the tickets use no pool.
 */
final class DoorCommands {
  private static final String DOOR_HELP =
      "The pool, such as Friday, or the product if its tickets use no pool.";

  private DoorCommands() {}

  /** {@code toyctl ticket admit CODE --at DOOR} */
  @Command(
      name = "admit",
      description = {
        "Lets the holder of a ticket in, once at each door.",
        "If the ticket is refused, the command says why and exits with 1."
      })
  static final class AdmitCommand extends ToyctlCommand {
    @Parameters(paramLabel = "CODE", description = TicketCommand.CODE)
    private String code = "";

    @Option(names = "--at", required = true, paramLabel = "DOOR", description = DOOR_HELP)
    private String at = "";

    @Option(
        names = "--undo",
        description = "Undo the admission, so that the ticket can get in there again.")
    private boolean undo;

    @Mixin private final KeyOption key = new KeyOption();

    @Override
    public Integer call() throws InterruptedException {
      Ticket ticket =
          sales(
              TicketCommand.WHAT,
              key.howToRepeat(),
              sales ->
                  undo
                      ? sales.tickets().undo(code, at, key.value())
                      : sales.tickets().admit(code, at, key.value()));
      String door = ProductName.canonical(at);
      output.outcome(ticket, () -> text(ticket, door));
      // For a repeated idempotency key, the store changes nothing and returns the ticket's current
      // state. Warn if that state is the opposite of what this command asked for.
      if (ticket.admissions().stream().anyMatch(made -> made.at().equals(door)) == undo) {
        output.warn(
            "this key was used before, and the "
                + (undo ? "ticket was admitted again" : "admission was undone")
                + " since");
      }
      return ExitCode.OK;
    }

    private String text(Ticket ticket, String door) {
      return TextTable.printable(
          "%s (%s): %s at %s, %s"
              .formatted(
                  TicketText.name(ticket),
                  ticket.name(),
                  undo ? "admission undone" : "admitted",
                  door,
                  Plural.of(requireNonNullElse(ticket.places(), 1), "seat", "seats")));
    }
  }

  /** {@code toyctl ticket count --at DOOR} */
  @Command(
      name = "count",
      description =
          "Shows how many tickets are admitted at a door now, and how many seats they take.")
  static final class CountCommand extends ToyctlCommand {
    @Option(names = "--at", required = true, paramLabel = "DOOR", description = DOOR_HELP)
    private String at = "";

    @Mixin private final WatchOption watch = new WatchOption();

    @Override
    public Integer call() throws Exception {
      return watch.repeat(context, this::show);
    }

    private int show() throws InterruptedException {
      AdmissionCount count = withStore(TicketCommand.WHAT, null, this::read);
      TextTable table =
          new TextTable("AT", "TICKETS", "SEATS").row(count.at(), count.tickets(), count.places());
      output.data(count, table::render);
      return ExitCode.OK;
    }

    /**
     * Reads the number of admissions. If it is zero, this method checks that the name belongs to a
     * product or pool. The store also answers zero for a mistyped name, which would look like an
     * empty hall.
     */
    private AdmissionCount read(ToyStore store) throws InterruptedException {
      Sales sales = store.sales();
      AdmissionCount count = sales.tickets().admitted(at);
      if (count.tickets() == 0 && !isProduct(store)) {
        var _ = PoolReader.readUnlessRetired(sales, at);
      }
      return count;
    }

    private boolean isProduct(ToyStore store) throws InterruptedException {
      try {
        return store.product(at).isPresent();
      } catch (StoreException e) {
        if (e.status() != 410) {
          throw e;
        }
        return true;
      }
    }
  }
}
