package toystore.deploy.cli.security;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.internal.stored.token.StoredToken;
import toystore.runtime.authority.AccessToken;
import toystore.runtime.authority.TokenRole;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.TicketText;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl token …} */
@Command(
    name = "token",
    description = {
      "Manages the access tokens with which clients identify themselves to front ends.",
      "The order log contains their hashes, so you can run these commands on any host. All front"
          + " ends follow a change within two seconds."
    },
    synopsisSubcommandLabel = "(create | list | replace | revoke)",
    subcommands = {
      TokenCommand.CreateCommand.class,
      TokenCommand.ListCommand.class,
      TokenCommand.ReplaceCommand.class,
      TokenCommand.RevokeCommand.class
    })
public final class TokenCommand {
  /** The JSON output for a new token. */
  record Created(String name, String role, String secret) {}

  /** {@code toyctl token create NAME} */
  @Command(
      name = "create",
      description = {
        "Creates an access token and prints its secret, which nobody can find out later.",
        "Clients send the secret in the header 'Authorization: Bearer SECRET'. Browsers ask for a"
            + " user name, which can be anything, and for a password, which is the secret."
      })
  public static final class CreateCommand extends ToyctlCommand {
    @Parameters(
        paramLabel = "NAME",
        description = "A name that no token of this store has had. You revoke the token by it.")
    private String name = "";

    @Option(
        names = "--role",
        paramLabel = "read|buy|door|sell|operate",
        required = true,
        description =
            "What the client may do: read products and orders, also buy, also cancel and"
                + " see who has bought, or also operate the"
                + " store. The role door may only admit tickets and read products; sell may do that too.")
    private TokenRole role = TokenRole.READ;

    @Override
    public Integer call() throws IOException, InterruptedException {
      if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "name of the token",
            "it must have 1 to 63 letters, digits, dots, hyphens and underscores",
            null);
      }
      StoreTokens tokens = new StoreTokens(context);
      String secret = tokens.create(name, role);
      output.data(new Created(name, role.word(), secret), () -> secret);
      return ExitCode.OK;
    }
  }

  /** {@code toyctl token replace NAME} */
  @Command(
      name = "replace",
      description = {
        "Gives an access token a new secret, and prints it.",
        "The client keeps its name, its role and its idempotency keys."
      })
  public static final class ReplaceCommand extends ToyctlCommand {
    @Parameters(paramLabel = "NAME", description = "The name of the token.")
    private String name = "";

    @Option(
        names = "--overlap",
        paramLabel = "DURATION",
        description =
            "How long the old secret stays valid, for example 30m. By default it ends at once.")
    private Duration overlap = Duration.ZERO;

    @Override
    public Integer call() throws IOException, InterruptedException {
      String secret = AccessToken.newSecret();
      StoreTokens tokens = new StoreTokens(context);
      tokens.replace(
          name,
          secret,
          overlap,
          role -> output.data(new Created(name, role.word(), secret), () -> secret));
      if (overlap.isPositive() && !output.isQuiet()) {
        String until =
            TicketText.local(Instant.now().plus(overlap).toString(), tokens.config.zoneId());
        output.warn("earlier secrets can stay valid until " + until);
      }
      return ExitCode.OK;
    }
  }

  /** {@code toyctl token list} */
  @Command(name = "list", description = "Lists the access tokens, without their secrets.")
  public static final class ListCommand extends ToyctlCommand {

    /**
     * The JSON output for one token.
     *
     * @param until for a secret that was replaced, the time until which it stays valid; otherwise
     *     null
     */
    record Row(String name, String role, String created, @Nullable String until) {
      static Row of(StoredToken token) {
        Long ms = token.untilMs();
        String until = ms == null ? null : Instant.ofEpochSecond(ms / 1000).toString();
        return new Row(token.name(), token.role(), token.created(), until);
      }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      StoreTokens tokens = new StoreTokens(context);
      List<Row> rows = tokens.list().stream().map(Row::of).toList();
      output.rows(Row.class, rows, () -> render(rows, tokens.config.zoneId()));
      return ExitCode.OK;
    }

    static String render(List<Row> rows, ZoneId zone) {
      TextTable table = new TextTable("NAME", "ROLE", "CREATED (" + zone + ")", "UNTIL");
      for (Row row : rows) {
        String until = row.until() == null ? "-" : TicketText.local(row.until(), zone);
        table.row(row.name(), row.role(), row.created(), until);
      }
      return table.render();
    }
  }

  /** {@code toyctl token revoke NAME} */
  @Command(
      name = "revoke",
      description = {
        "Makes an access token invalid, with all its secrets.",
        "Waits until no front end accepts the token. One that is cut off stops after ten seconds."
      })
  public static final class RevokeCommand extends ToyctlCommand {
    @Parameters(paramLabel = "NAME", description = "The name of the token.")
    private String name = "";

    /** The JSON output. */
    record Revoked(String name) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
      StoreTokens tokens = new StoreTokens(context);
      tokens.revoke(name);
      output.outcome(new Revoked(name), () -> "the token " + name + " is no longer valid");
      return ExitCode.OK;
    }
  }
}
