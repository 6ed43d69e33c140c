package toystore.sell.cli.ticket;

import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Page;
import toystore.client.Tickets;
import toystore.protocol.api.Ticket;
import toystore.sell.cli.checkout.ProofOption;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.order.KeyOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.TicketText;

/** {@code toyctl ticket …} */
@Command(
    name = "ticket",
    description = {
      "Shows, replaces and admits tickets. Each unit of an order is a ticket.",
      "Whoever has the code of a ticket can get in with it, so keep codes secret."
    },
    synopsisSubcommandLabel = "(list | get | replace | admit | count)",
    subcommands = {
      TicketCommand.ListCommand.class,
      TicketCommand.GetCommand.class,
      TicketCommand.ReplaceCommand.class,
      DoorCommands.AdmitCommand.class,
      DoorCommands.CountCommand.class
    })
public final class TicketCommand {
  /**
   * The word with which error messages begin. They do not begin with the ticket's code, because the
   * code is secret and error messages often end up in log files.
   */
  static final String WHAT = "ticket";

  static final String CODE = "Code of the ticket. Letter case and hyphens do not matter.";

  private static String table(List<Ticket> tickets, ZoneId zone) {
    TextTable table =
        new TextTable("ORDER", "UNIT", "NAME", "CODE", "STATE", "VALUE", "ADMITTED AT");
    for (Ticket t : tickets) {
      table.row(
          t.orderNumber(),
          t.unit(),
          t.name(),
          TicketText.code(t),
          t.state(),
          t.value() == null ? null : t.value().amount(),
          TicketText.admissions(t, zone));
    }
    return table.render();
  }

  /** {@code toyctl ticket list ORDER} */
  @Command(
      name = "list",
      description =
          "Lists the tickets of an order or a checkout. With --quiet, prints only the codes.")
  static final class ListCommand extends ToyctlCommand {
    @Parameters(arity = "0..1", paramLabel = "ORDER", description = "Number of the order.")
    private @Nullable Long order;

    @Option(
        names = "--checkout",
        paramLabel = "ID",
        description = "List the tickets of this checkout instead. Only a confirmed one has any.")
    private @Nullable String checkout;

    @Option(
        names = "--proof",
        paramLabel = "PROOF",
        description =
            "Refuse unless the order has this proof, which its sale has returned. If a lost order may"
                + " have had the same number, the list otherwise has no codes.")
    private @Nullable String proof;

    @Override
    public Integer call() throws InterruptedException {
      if ((order == null) == (checkout == null)) {
        throw usage("ticket list", "give either the number of an order or --checkout");
      }
      if (checkout != null && proof != null) {
        throw usage("ticket list", "--proof belongs to an order; the id of a checkout needs none");
      }
      return sales(WHAT, null, sales -> print(sales.tickets()));
    }

    /** Prints page by page, because an order can have a million tickets. */
    private int print(Tickets tickets) throws InterruptedException {
      Page<Ticket> page = read(tickets, null);
      if (page.items().stream().anyMatch(ticket -> ticket.code().isEmpty())) {
        explainMissingCodes();
      }
      if (page.items().isEmpty() && !(output.isQuiet() && output.isForPeople())) {
        output.rows(Ticket.class, List.of(), () -> table(List.of(), context.clients().shownZone()));
      }
      for (boolean first = true; !page.items().isEmpty() && output.hasReader(); first = false) {
        List<Ticket> rows = page.items();
        page = page.next() == null ? new Page<>(List.of(), null) : read(tickets, page.next());
        output.part(List.of(), rows, first, page.items().isEmpty(), () -> text(rows));
      }
      return ExitCode.OK;
    }

    /**
     * Explains why the store has withheld the tickets' codes. With {@code --quiet} the command
     * fails instead of warning, because a script that has asked only for the codes must not
     * continue without them.
     */
    private void explainMissingCodes() {
      String why =
          "a lost order may have had this number, so the codes are not shown. Give the --proof that"
              + " the sale has returned, or find the buyer's order and its proof with"
              + " 'toyctl checkout list --customer CUSTOMER -o json'";
      if (output.isQuiet() && output.isForPeople()) {
        throw usage("order " + order, why);
      }
      output.warn(why);
    }

    private Page<Ticket> read(Tickets tickets, @Nullable String after) throws InterruptedException {
      return order != null
          ? tickets.ofOrder(order, proof, after, Ticket.MAX_PAGE)
          : tickets.ofCheckout(String.valueOf(checkout), after, Ticket.MAX_PAGE);
    }

    private String text(List<Ticket> rows) {
      return output.isQuiet()
          ? rows.stream().map(Ticket::code).collect(Collectors.joining("\n"))
          : table(rows, context.clients().shownZone());
    }
  }

  /** {@code toyctl ticket get CODE} */
  @Command(name = "get", description = "Shows the ticket that has a code, without using it.")
  static final class GetCommand extends ToyctlCommand {
    @Parameters(paramLabel = "CODE", description = CODE)
    private String code = "";

    @Override
    public Integer call() throws InterruptedException {
      Ticket ticket = sales(WHAT, null, sales -> sales.tickets().ticket(code));
      output.data(ticket, () -> table(List.of(ticket), context.clients().shownZone()));
      return ExitCode.OK;
    }
  }

  /** {@code toyctl ticket replace ORDER UNIT} */
  @Command(
      name = "replace",
      description = {
        "Gives a lost or stolen ticket a new code. With --quiet, prints only that code.",
        "The old code no longer gets in, and the admissions stay. Whoever has the id of the"
            + " checkout can see the new code."
      })
  static final class ReplaceCommand extends ToyctlCommand {
    @Parameters(index = "0", paramLabel = "ORDER", description = "Number of the order.")
    private long order;

    @Parameters(
        index = "1",
        paramLabel = "UNIT",
        description = "Number of the ticket in its order, from 1.")
    private int unit;

    @Mixin private final KeyOption key = new KeyOption();
    @Mixin private final ProofOption proof = new ProofOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
      Ticket ticket =
          proof.send(
              context,
              order,
              key,
              (sales, meant) -> sales.tickets().replace(order, meant, unit, key.value()));
      output.data(
          ticket,
          () ->
              output.isQuiet()
                  ? ticket.code()
                  : table(List.of(ticket), context.clients().shownZone()));
      return ExitCode.OK;
    }
  }
}
