package toystore.toyctl.cli;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.ApiHttpClient;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.protocol.api.ApiPaths;
import toystore.tls.AccessToken;
import toystore.tls.CertificateFiles;
import toystore.tls.TokenFile;
import toystore.tls.TokenRole;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl token …} */
@Command(
    name = "token",
    description = {
      "Manages the access tokens with which clients identify themselves to front ends.",
      "The file 'tokens' in the directory security.certificates contains their hashes. Copy this"
          + " file to the hosts of all front ends. A change takes effect within a second."
    },
    synopsisSubcommandLabel = "(create | list | revoke)")
final class TokenCommand {
  private static TokenFile file(StoreConfig config) {
    if (!config.security().encrypted()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "access tokens",
          "this store has no certificates, so only this computer can reach it, and clients need no"
              + " token",
          "toyctl certs init --help");
    }
    return new TokenFile(new CertificateFiles(config.security().certificateDirectory()).tokens());
  }

  /** {@code toyctl token create NAME} */
  @Command(
      name = "create",
      description = {
        "Creates an access token and prints its secret, which nobody can find out later.",
        "Clients send the secret in the header 'Authorization: Bearer SECRET'. Browsers ask for a"
            + " user name, which can be anything, and for a password, which is the secret."
      })
  static final class CreateCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "NAME", description = "A name by which you can revoke the token.")
    private String name = "";

    @Option(
        names = "--role",
        paramLabel = "read|buy|sell|operate",
        required = true,
        description =
            "What the client may do: read products and orders, also buy, also cancel and"
                + " see who has bought, or also operate the"
                + " store.")
    private TokenRole role = TokenRole.READ;

    CreateCommand(CommandContext context) {
      this.context = context;
    }

    /** The JSON output. */
    record Created(String name, String role, String secret) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
      TokenFile tokens = file(context.settings());
      if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "name of the token",
            "it must have 1 to 63 letters, digits, dots, hyphens and underscores",
            null);
      }
      if (role == TokenRole.SELL) {
        requireKnownRole();
      }
      String secret = tokens.add(name, role, LocalDate.now(ZoneOffset.UTC).toString());
      if (secret == null) {
        throw new ToyctlException(
            ExitCode.USAGE, name, "a token has this name already", "toyctl token revoke " + name);
      }
      context.output().data(new Created(name, role.word(), secret), () -> secret);
      return ExitCode.OK;
    }

    /** A front end that does not know a role in the file refuses all tokens. */
    private void requireKnownRole() throws InterruptedException {
      StoreConfig config = context.config();
      try (ApiHttpClient http = new ApiHttpClient()) {
        for (Node node : config.nodes(Role.FRONTEND)) {
          try {
            if (http.get(config.url(node) + ApiPaths.CHECKOUTS, Duration.ofSeconds(3)).status()
                == 404) {
              throw new ToyctlException(
                  ExitCode.FAILED,
                  "--role sell",
                  node.name() + " runs an older version, which would then refuse every token",
                  "toyctl restart --rolling");
            }
          } catch (IOException _) {
            // Tokens are also created for a store that does not run.
          }
        }
      }
    }
  }

  /** {@code toyctl token list} */
  @Command(name = "list", description = "Lists the access tokens, without their secrets.")
  static final class ListCommand implements Callable<Integer> {
    private final CommandContext context;

    ListCommand(CommandContext context) {
      this.context = context;
    }

    /** The JSON output for one token. */
    record Row(String name, String role, String created) {}

    @Override
    public Integer call() throws IOException {
      List<AccessToken> tokens = file(context.settings()).read();
      context
          .output()
          .data(
              tokens.stream()
                  .map(token -> new Row(token.name(), token.role().word(), token.created()))
                  .toList(),
              () -> {
                TextTable table = new TextTable("NAME", "ROLE", "CREATED (UTC)");
                tokens.forEach(
                    token -> table.row(token.name(), token.role().word(), token.created()));
                return table.render();
              });
      return ExitCode.OK;
    }
  }

  /** {@code toyctl token revoke NAME} */
  @Command(name = "revoke", description = "Makes an access token invalid.")
  static final class RevokeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "NAME", description = "The name of the token.")
    private String name = "";

    RevokeCommand(CommandContext context) {
      this.context = context;
    }

    /** The JSON output. */
    record Revoked(String name) {}

    @Override
    public Integer call() throws IOException {
      if (!file(context.settings()).remove(name)) {
        throw new ToyctlException(
            ExitCode.USAGE, name, "there is no token with this name", "toyctl token list");
      }
      context
          .output()
          .outcome(new Revoked(name), () -> "the token " + name + " is no longer valid");
      return ExitCode.OK;
    }
  }
}
