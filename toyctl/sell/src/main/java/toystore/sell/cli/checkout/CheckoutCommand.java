package toystore.sell.cli.checkout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Page;
import toystore.client.Sales;
import toystore.internal.http.InputLimits;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FeedEvent;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.SecondsConverter;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.order.CustomerOption;
import toystore.toyctl.cli.order.KeyOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl checkout …} */
@Command(
    name = "checkout",
    description = "Reserves baskets, and confirms or releases them.",
    synopsisSubcommandLabel = "(create | get | list | confirm | release | extend)",
    subcommands = {
      CheckoutCommand.CreateCommand.class,
      CheckoutCommand.GetCommand.class,
      CheckoutCommand.ListCommand.class,
      CheckoutCommand.ConfirmCommand.class,
      CheckoutCommand.ReleaseCommand.class,
      CheckoutCommand.ExtendCommand.class
    })
public final class CheckoutCommand {
  private static final String REPEAT = "repeat the command";

  private static int show(
      CommandContext context, @Nullable String howToRepeat, StoreCalls.SalesCall<Checkout> call)
      throws InterruptedException {
    return show(context, context.clients().sales("checkout", howToRepeat, call));
  }

  private static int show(CommandContext context, Checkout checkout) {
    context
        .output()
        .data(checkout, () -> context.output().isQuiet() ? checkout.id() : withLines(checkout));
    return ExitCode.OK;
  }

  static String withLines(Checkout checkout) {
    TextTable lines = new TextTable("NAME", "QUANTITY", "UNIT PRICE", "ORDER");
    checkout
        .lines()
        .forEach(line ->
            lines.row(line.name(), line.quantity(), line.unitPrice().amount(), line.orderNumber()));
    return table(List.of(checkout))
        + "\n\n"
        + lines.render()
        + (checkout.exchangeOf() == null
            ? ""
            : "\nIn exchange for order " + checkout.exchangeOf() + ".")
        + (checkout.paidBy() == null
            ? ""
            : "\nPaid by " + TextTable.printable(checkout.paidBy()) + ".");
  }

  /** Parses arguments such as {@code Tux 2 Whale 1} into the lines of a basket. */
  static List<Basket.Line> lines(List<String> words, String command) {
    List<Basket.Line> lines = new ArrayList<>();
    for (int i = 0; i < words.size(); i += 2) {
      if (i + 1 == words.size() || !words.get(i + 1).matches("[0-9]{1,9}")) {
        throw new ToyctlException(
            ExitCode.USAGE,
            words.get(i),
            "a quantity from 1 to " + InputLimits.MAX_QUANTITY + " must follow each name",
            "toyctl " + command + " --help");
      }
      lines.add(new Basket.Line(words.get(i), Integer.parseInt(words.get(i + 1))));
    }
    return lines;
  }

  private static String table(List<Checkout> checkouts) {
    TextTable table =
        new TextTable("CHECKOUT", "STATE", "SECONDS LEFT", "TOTAL", "CUSTOMER", "REFERENCE");
    checkouts.forEach(
        c -> table.row(c.id(), state(c), c.expiresIn(), c.total(), c.customer(), c.reference()));
    return table.render();
  }

  private static String state(Checkout checkout) {
    return checkout.state() != Checkout.State.WAITING
        ? checkout.state().toString()
        : checkout.ahead() == null
            ? "waiting for the draw"
            : "waiting, " + checkout.ahead() + " ahead";
  }

  /** {@code toyctl checkout create NAME QUANTITY …} */
  @Command(
      name = "create",
      description = "Reserves all lines of a basket, or none. With --quiet, prints only the id.")
  static final class CreateCommand extends ToyctlCommand {
    @Parameters(
        arity = "2..*",
        paramLabel = "NAME QUANTITY ...",
        hideParamSyntax = true,
        description = "The lines, such as: Tux 2 Whale 1.")
    private List<String> words = new ArrayList<>();

    @Mixin private final CustomerOption customer = new CustomerOption();

    @Option(
        names = "--reference",
        paramLabel = "TEXT",
        description = "Your name for this purchase.")
    private @Nullable String reference;

    @Option(
        names = "--expires-in",
        paramLabel = "SECONDS",
        converter = SecondsConverter.Whole.class,
        description = "How long the units are reserved (default: 600).")
    private @Nullable Integer seconds;

    @Option(
        names = "--expected-total",
        paramLabel = "PRICE",
        description = "Reserve only for this total.")
    private @Nullable String total;

    @Option(names = "--confirm", description = "Place the orders at once.")
    private boolean confirm;

    @Option(
        names = "--wait",
        description =
            "Join the queue of the pool if the basket cannot be reserved at once. Needs --customer.")
    private boolean waits;

    @Option(
        names = "--paid-by",
        paramLabel = "LABEL",
        description =
            "You take the money yourself, and not the shop: as cash or card, for example.")
    private @Nullable String paidBy;

    @Mixin private final KeyOption key = new KeyOption();

    @Override
    public Integer call() throws InterruptedException {
      Basket basket =
          new Basket(
              lines(words, "checkout create"),
              customer.value(),
              reference,
              seconds,
              total == null ? null : amount("--expected-total", total),
              confirm,
              waits,
              paidBy);
      return show(context, key.howToRepeat(), sales -> sales.create(basket, key.value()));
    }
  }

  /** The base class of the commands that take the id of one checkout. */
  abstract static class WithId extends ToyctlCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "Id of the checkout.")
    String id = "";
  }

  /** {@code toyctl checkout get ID} */
  @Command(name = "get", description = "Shows one checkout.")
  static final class GetCommand extends WithId {
    @Option(
        names = "--await-turn",
        paramLabel = "SECONDS",
        converter = SecondsConverter.class,
        description =
            "Wait this long for the turn of a waiting checkout, and fail unless it is then reserved or confirmed.")
    private @Nullable Duration longest;

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = longest;
      if (limit == null) {
        return show(context, null, sales -> sales.checkout(id));
      }
      Checkout checkout = sales("checkout", null, sales -> sales.awaitTurn(id, limit));
      return switch (checkout.state()) {
        case RESERVED, CONFIRMED -> show(context, checkout);
        case WAITING ->
            throw new ToyctlException(
                ExitCode.TIMED_OUT,
                "checkout",
                "it is still " + state(checkout) + ", and keeps its position",
                "toyctl pool list");
        case RELEASED, EXPIRED ->
            throw new ToyctlException(
                ExitCode.FAILED,
                "checkout",
                "it has ended: it is " + checkout.state(),
                "toyctl pool list");
      };
    }
  }

  /** {@code toyctl checkout confirm ID} */
  @Command(
      name = "confirm",
      description = "Places the orders of a checkout. A refusal is final, unless it still waits.")
  static final class ConfirmCommand extends WithId {
    enum IfExpired {
      REFUSE,
      RETRY
    }

    @Option(
        names = "--if-expired",
        paramLabel = "refuse|retry",
        description =
            "With retry, an expired checkout takes its units again if it can (default: refuse).")
    private IfExpired ifExpired = IfExpired.REFUSE;

    @Override
    public Integer call() throws InterruptedException {
      return show(context, REPEAT, sales -> sales.confirm(id, ifExpired == IfExpired.RETRY));
    }
  }

  /** {@code toyctl checkout release ID} */
  @Command(
      name = "release",
      description =
          "Ends a reservation, so that others can buy its units, or gives up a position in a queue.")
  static final class ReleaseCommand extends WithId {

    @Override
    public Integer call() throws InterruptedException {
      return show(context, REPEAT, sales -> sales.release(id));
    }
  }

  /** {@code toyctl checkout extend ID SECONDS} */
  @Command(name = "extend", description = "Keeps a reservation for longer, up to 24 hours in all.")
  static final class ExtendCommand extends WithId {
    @Parameters(
        index = "1",
        paramLabel = "SECONDS",
        converter = SecondsConverter.Whole.class,
        description = "The time from now.")
    private int seconds;

    @Mixin private final KeyOption key = new KeyOption();

    @Override
    public Integer call() throws InterruptedException {
      return show(context, key.howToRepeat(), sales -> sales.extend(id, seconds, key.value()));
    }
  }

  /** {@code toyctl checkout list} */
  @Command(
      name = "list",
      description =
          "Lists the checkouts of a customer or reference, or else all reserved ones, oldest first.")
  static final class ListCommand extends ToyctlCommand {
    @Option(names = "--customer", paramLabel = "TEXT", description = "Only those of this customer.")
    private @Nullable String customer;

    @Option(
        names = "--reference",
        paramLabel = "TEXT",
        description = "Only those with this reference.")
    private @Nullable String reference;

    @Option(
        names = "--state",
        paramLabel = "STATE",
        description =
            "Only those in this state: reserved or waiting. With --customer or --reference, also confirmed, released or expired.")
    private Checkout.@Nullable State state;

    @Option(names = "--after", paramLabel = "ID", description = "Only those after this checkout.")
    private @Nullable String after;

    @Option(
        names = "--limit",
        paramLabel = "N",
        description = "Maximum number of checkouts (default: 100).")
    private int limit = 100;

    @Override
    public Integer call() throws InterruptedException {
      if (limit < 1) {
        throw usage("--limit", "must be at least 1");
      }
      if (state != null
          && state != Checkout.State.RESERVED
          && state != Checkout.State.WAITING
          && customer == null
          && reference == null) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--state " + state,
            "needs --customer or --reference",
            "toyctl feed   # has the changes of all checkouts");
      }
      Page<Checkout> found = sales("checkout", null, this::read);
      output.rows(Checkout.class, found.items(), () -> table(found.items()));
      if (found.next() != null) {
        output.warn(
            "the list stops after "
                + limit
                + " checkouts; it continues with --after "
                + found.next());
      }
      return ExitCode.OK;
    }

    private Page<Checkout> read(Sales sales) throws InterruptedException {
      Checkout.State wanted =
          state == null && customer == null && reference == null ? Checkout.State.RESERVED : state;
      List<Checkout> all = new ArrayList<>();
      String next = after;
      do {
        int most = Math.min(FeedEvent.MAX_PAGE, limit - all.size());
        Page<Checkout> page = sales.checkouts(customer, reference, wanted, next, most);
        all.addAll(page.items());
        next = page.next();
      } while (next != null && all.size() < limit);
      return new Page<>(all, next);
    }
  }
}
