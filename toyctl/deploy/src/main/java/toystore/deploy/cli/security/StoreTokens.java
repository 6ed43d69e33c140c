package toystore.deploy.cli.security;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.CertificateFiles;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.runtime.authority.AccessToken;
import toystore.runtime.authority.TokenFile;
import toystore.runtime.authority.TokenRole;
import toystore.runtime.cluster.LoggedTokens;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.process.NodePorts;

/**
 * Lists and changes the access tokens of a store.
 *
 * <p>A store first keeps its tokens in a file on each host. Later, in the <em>takeover</em>, the
 * store copies the tokens from all these files into the Raft log of the order replicas. This class
 * uses that Raft log if it can. It uses this host's token file while no order replica runs, or
 * before the takeover.
 */
final class StoreTokens {
  /** The interval at which front ends check the token files for changes. */
  private static final Duration FILE_CHECK = Duration.ofSeconds(1);

  private final CommandContext context;
  final StoreConfig config;
  private final TokenFile file;

  private final TokenLogClient log;
  private final boolean started;

  StoreTokens(CommandContext context) {
    this.context = context;
    this.config = context.settings().load(OWN_PORTS);
    if (!config.security().encrypted()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "access tokens",
          "this store has no certificates, so only this computer can reach it, and clients need no"
              + " token",
          "toyctl certs init --help");
    }
    this.file =
        new TokenFile(new CertificateFiles(config.security().certificateDirectory()).tokens());
    this.log =
        new TokenLogClient(
            context.clients().nodes(config), config.nodes(Role.ORDER), context.timeout());
    this.started = ClusterFile.read(context.dataDirectory()) != null;
  }

  private @Nullable List<StoredToken> inLog() throws IOException, InterruptedException {
    return log.list(started).orElse(null);
  }

  private String whyFiles() {
    return log.awaitsTakeover()
        ? "the order log has the tokens only after all nodes have run this version together"
        : "no order replica answers";
  }

  List<StoredToken> list() throws IOException, InterruptedException {
    List<StoredToken> tokens = inLog();
    if (tokens != null) {
      return tokens;
    }
    if (started) {
      context.output().warn(whyFiles() + "; " + file.path() + " may differ from the valid tokens");
    }
    return file.read().stream().map(LoggedTokens::stored).toList();
  }

  /** Creates a token, and returns its secret. */
  String create(String name, TokenRole role) throws IOException, InterruptedException {
    if (inLog() != null) {
      String secret = AccessToken.newSecret();
      add(name, LoggedTokens.create(UUID.randomUUID(), token(name, role, secret)));
      return secret;
    }
    String secret = file.add(name, role, today());
    if (secret == null) {
      throw new ToyctlException(
          ExitCode.USAGE, name, "a token has this name already", "toyctl token replace " + name);
    }
    awaitLocalFrontEnds();
    if (started && !log.awaitsTakeover()) {
      context
          .output()
          .warn(
              whyFiles()
                  + "; the token will not work if the store has ever had one with this name");
    }
    if (started && !otherHosts().isEmpty()) {
      context
          .output()
          .warn(
              whyFiles()
                  + "; other hosts accept the token once a front end of this host has passed it to"
                  + " the log. Before an upgrade is complete, copy "
                  + file.path()
                  + " to them");
    }
    return secret;
  }

  private AccessToken token(String name, TokenRole role, String secret) {
    return new AccessToken(name, role, today(), AccessToken.hash(secret));
  }

  private String today() {
    return LocalDate.now(config.zoneId()).toString();
  }

  private void add(String name, TokenChange change) throws IOException, InterruptedException {
    List<String> behind = log.change(name, change, false);
    if (!behind.isEmpty()) {
      context.output().warn(String.join(", ", behind) + " may not know the token yet");
    }
  }

  /**
   * Gives the token with this name a new secret. Its old secrets stay valid for the time {@code
   * overlap}.
   *
   * @param onValid is called with the token's role as soon as the new secret is valid. So it is
   *     called even if this method then fails while it waits for the old secrets to become invalid
   */
  void replace(String name, String secret, Duration overlap, Consumer<TokenRole> onValid)
      throws IOException, InterruptedException {
    List<StoredToken> tokens = inLog();
    if (tokens == null) {
      throw new ToyctlException(
          log.awaitsTakeover() ? ExitCode.FAILED : ExitCode.NOT_RUNNING,
          name,
          whyFiles() + "; nothing was replaced",
          "toyctl status");
    }
    TokenRole role =
        tokens.reversed().stream()
            .filter(token -> token.name().equals(name))
            .findFirst()
            .map(LoggedTokens::role)
            .orElseThrow(() -> unknown(name));
    TokenChange change =
        new TokenChange(
            UUID.randomUUID(),
            name,
            overlap.toMillis(),
            List.of(LoggedTokens.stored(token(name, role, secret))));
    add(name, change);
    onValid.accept(role);
    forget(name);
    if (overlap.isZero()) {
      var _ = log.change(name, change, true);
    }
  }

  /** Revokes a token. Returns normally only when no front end accepts the token any more. */
  void revoke(String name) throws IOException, InterruptedException {
    if (inLog() != null) {
      forget(name);
      var _ = log.change(name, TokenChange.revoke(UUID.randomUUID(), name), true);
      return;
    }
    if (!file.remove(name)) {
      throw started && !log.awaitsTakeover()
          ? new ToyctlException(
              ExitCode.NOT_RUNNING,
              name,
              "no order replica answers, and this host's file has no such token; nothing was revoked",
              "toyctl up")
          : unknown(name);
    }
    awaitLocalFrontEnds();
    if (!otherHosts().isEmpty()) {
      throw new ToyctlException(
          ExitCode.FAILED,
          name,
          "revoked only on this host, because "
              + whyFiles()
              + "; the token may work at "
              + String.join(", ", otherHosts())
              + " until a front end of this host has passed the revocation to the log",
          "toyctl token revoke " + name + "   # on each of these hosts");
    }
  }

  private static ToyctlException unknown(String name) {
    return new ToyctlException(
        ExitCode.USAGE, name, "there is no token with this name", "toyctl token list");
  }

  private void forget(String name) {
    try {
      file.forget(name);
    } catch (IOException e) {
      context.output().warn(file.path() + " was not updated: " + ErrorText.reason(e));
    }
  }

  /**
   * Returns the hosts whose front ends might read another token file than the one that this command
   * changes. These are normally the remote hosts. If this computer runs front ends under several
   * addresses, the result also includes all these addresses, because each address may have its own
   * token file.
   */
  private List<String> otherHosts() throws InterruptedException {
    List<Node> all = config.nodes(Role.FRONTEND).reversed();
    List<String> local = NodePorts.local(all).stream().map(Node::host).distinct().toList();
    return all.stream()
        .map(Node::host)
        .distinct()
        .filter(host -> !local.equals(List.of(host)))
        .toList();
  }

  private void awaitLocalFrontEnds() throws InterruptedException {
    if (log.awaitsTakeover() || context.clients().isFrontEndRunning(config)) {
      Thread.sleep(FILE_CHECK);
    }
  }
}
