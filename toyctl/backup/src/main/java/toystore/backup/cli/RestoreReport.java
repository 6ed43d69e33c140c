package toystore.backup.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import toystore.backup.OtherHistories;
import toystore.db.log.tls.CertificateFiles;
import toystore.internal.stored.journal.RestoreEffects;
import toystore.runtime.authority.TokenFile;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandOutput;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cluster.TextTable;

/**
 * Tells the operator the side effects of a restore, a recovery or a heal, such as closed checkouts
 * and lost changes.
 *
 * @param closed the reserved checkouts that were closed
 * @param waiting the number of checkouts that were waiting in a queue, and have expired
 * @param tokens the names of the tokens that the store accepts afterwards
 */
public record RestoreReport(
    List<RestoreEffects.Reservation> closed,
    long waiting,
    List<String> tokens,
    List<String> warnings) {

  /**
   * Builds the report. The list of tokens also depends on this host's file of tokens.
   *
   * @param orders the number of orders that were kept
   * @param when a phrase for the warnings that says which changes are lost, such as "after the
   *     backup"
   * @param later the later changes that a restore has taken from other backups, or null for a
   *     recovery or a heal
   */
  public static RestoreReport of(
      RestoreEffects effects,
      long orders,
      StoreConfig config,
      String when,
      @Nullable OtherHistories later)
      throws IOException {
    List<String> tokens = config.security().encrypted() ? tokens(effects, config) : List.of();
    int closed = effects.closed().size();
    List<String> warnings = new ArrayList<>();
    warnings.add(
        "changes that were made "
            + when
            + " are lost, and order numbers from "
            + orders
            + " on may be given again");
    String lost =
        later == null
            ? "admissions, replacements of tickets and cancellations " + when + " are lost"
            : "cancellations after the backup are lost, as are admissions and replacements of tickets"
                + " that reached no backup";
    warnings.add(lost + ", so such codes work again");
    if (later != null && later.changedTickets() > 0) {
      warnings.add(
          "the store keeps the later admissions and replaced codes that the backups have for "
              + Plural.of(later.changedTickets(), "ticket", "tickets"));
    }
    if (!effects.keepsCodes()) {
      warnings.add(
          "these data are from before the store had its secret, so the codes of all tickets change;"
              + " if buyers have codes, send them the new ones");
    }
    if (closed > 0) {
      warnings.add(
          closed
              + (closed == 1 ? " reservation is" : " reservations are")
              + " closed for good, like all expired checkouts; refund what was paid for them");
    }
    long waiting = effects.waiting();
    if (waiting > 0) {
      warnings.add(
          waiting
              + (waiting == 1 ? " waiting checkout has" : " waiting checkouts have")
              + " expired for good; the queues are empty, and customers must enter them again");
    }
    if (!tokens.isEmpty()) {
      warnings.add("these access tokens are valid: " + String.join(", ", tokens));
    }
    return new RestoreReport(effects.closed(), waiting, tokens, warnings);
  }

  /**
   * Returns the names of the access tokens that will be valid. It starts with the tokens in the
   * journal, or with those in this host's token file if the journal has no tokens yet. The token
   * file also records creations and revocations of tokens. Those that the journal lacks are applied
   * too, because the front ends of this host will send them to the order replicas.
   */
  private static List<String> tokens(RestoreEffects effects, StoreConfig config)
      throws IOException {
    TokenFile file =
        new TokenFile(new CertificateFiles(config.security().certificateDirectory()).tokens());
    Set<String> names = new TreeSet<>();
    if (effects.tokens() == null) {
      file.read().forEach(token -> names.add(token.name()));
    } else {
      names.addAll(effects.tokens());
    }
    for (TokenFile.Change change : file.changes()) {
      if (!effects.tokenChanges().contains(change.id())) {
        var _ = change.created() == null ? names.remove(change.name()) : names.add(change.name());
      }
    }
    return List.copyOf(names);
  }

  /**
   * Prints the warnings. If the output is for people, also prints a table of the closed checkouts.
   * Programs find these checkouts in the command's structured result.
   */
  public void print(CommandOutput output) {
    warnings.forEach(output::warn);
    if (!closed.isEmpty() && output.isVerbose()) {
      TextTable table = new TextTable("CLOSED CHECKOUT", "TOTAL", "CUSTOMER", "REFERENCE");
      closed.forEach(one -> table.row(one.id(), one.total(), one.customer(), one.reference()));
      output.data(closed, table::render);
    }
  }
}
