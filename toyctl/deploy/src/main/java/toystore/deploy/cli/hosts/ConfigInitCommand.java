package toystore.deploy.cli.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.settings.ConfigException;
import toystore.settings.EngineChange;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.HostZone;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.doctor.ProxyChecks;

/** {@code toyctl config init} */
@Command(
    name = "init",
    description = {
      "Writes the settings file of a new store, which begins without products.",
      "With --one-server, the store has one node of each kind.",
      "With --hosts, each host gets an order replica, a catalog replica and a front end, and all"
          + " hosts use the same file."
    })
public final class ConfigInitCommand extends ToyctlCommand {
  /** The largest number of catalog replicas that the settings allow. */
  private static final int MAX_CATALOG_REPLICAS = 3;

  private static final int MAX_HOSTS = 7;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "The new settings file (default: store.yaml).")
  private Path file = Path.of("store.yaml");

  @Option(
      names = "--one-server",
      description =
          "The smallest store for real sales: one order replica, one catalog and one front end in one process,"
              + " with certificates and tokens. It listens on 127.0.0.1, unless --hosts names one"
              + " other address.")
  private boolean oneServer;

  @Option(
      names = "--hosts",
      split = ",",
      paramLabel = "HOST",
      description =
          "The addresses or names under which the hosts reach each other. An odd number, such as 3."
              + " A name must not belong to a loopback address in /etc/hosts of its own host, such"
              + " as 127.0.1.1 on Debian. Default: a store that only this computer can reach.")
  private @Nullable List<String> hosts;

  @Option(
      names = "--engine",
      paramLabel = "ratis|builtin",
      description =
          "The engine that replicates the orders and the catalog (default: ratis with --hosts"
              + " alone, otherwise builtin).")
  private @Nullable String engine;

  @Option(
      names = "--proxy-user",
      paramLabel = "NAME",
      description =
          "The user who runs a proxy on the host of a front end, such as caddy or www-data. This user"
              + " can reach the front end without TLS, at a socket in the directory proxy beside the file.")
  private @Nullable String proxyUser;

  /**
   * The values of {@code --restock}, which says whether the catalog may refill sold-out products.
   */
  enum Restock {
    AUTO,
    NEVER
  }

  @Option(
      names = "--restock",
      paramLabel = "auto|never",
      description =
          "With never, not even a product with --restock auto refills itself (default: auto, but never with --one-server).")
  private @Nullable Restock restock;

  /** The JSON output. */
  record NewSettings(String file, List<String> nodes) {}

  @Override
  public Integer call() throws IOException {
    if (hosts != null) {
      requireSuitableHosts(hosts);
    }
    if (oneServer && hosts == null) {
      hosts = List.of("127.0.0.1");
    }
    if (proxyUser != null && hosts == null) {
      throw usage(
          "--proxy-user",
          "needs --one-server or --hosts, because without certificates every visitor would be an operator");
    }
    if (oneServer && restock == null) {
      restock = Restock.NEVER;
    }
    Engine usual = hosts == null || oneServer ? Engine.BUILTIN : Engine.RATIS;
    Engine chosen = engine == null ? usual : EngineChange.engine(engine);
    Path path = file.toAbsolutePath().normalize();
    try {
      Files.writeString(
          path,
          text(path, chosen),
          StandardCharsets.UTF_8,
          StandardOpenOption.CREATE_NEW,
          StandardOpenOption.SYNC);
    } catch (FileAlreadyExistsException e) {
      throw new ToyctlException(
          ExitCode.USAGE, file.toString(), "the file exists; nothing was changed", null, e);
    }
    StoreConfig config;
    try {
      config = StoreConfig.loadOnly(path);
    } catch (ConfigException e) {
      // A host, a user or a path is invalid. The exception says which one.
      Files.delete(path);
      throw e;
    }
    if (config.zone().isEmpty()) {
      output.warn("the time zone of this host has no name that Java knows; " + HostZone.ADVICE);
    }
    ProxyChecks.obstacles(config.security()).forEach(output::warn);
    NewSettings written =
        new NewSettings(path.toString(), config.nodes().stream().map(Node::name).toList());
    output.outcome(written, () -> "wrote " + file + " with " + written.nodes().size() + " nodes");
    String next = hosts == null ? " up" : " certs init";
    output.hint("toyctl --config " + ShellWord.quoted(file.toString()) + next);
    return ExitCode.OK;
  }

  private void requireSuitableHosts(List<String> hosts) {
    if (oneServer && hosts.size() > 1) {
      throw usage(
          "--one-server",
          "--hosts names " + hosts.size() + " hosts; name one, or omit one of these options");
    }
    String problem =
        new HashSet<>(hosts).size() < hosts.size()
            ? "a host is listed twice"
            : hosts.size() > MAX_HOSTS
                ? "a store can have at most " + MAX_HOSTS + " hosts"
                : hosts.size() % 2 == 0
                    ? "the number of hosts must be odd: "
                        + hosts.size()
                        + " hosts tolerate no more failures than "
                        + (hosts.size() - 1)
                    : null;
    if (problem != null) {
      throw usage("--hosts", problem);
    }
  }

  private String text(Path path, Engine chosen) {
    int catalogs = hosts == null || hosts.size() < MAX_CATALOG_REPLICAS ? 1 : MAX_CATALOG_REPLICAS;
    return """
    # The settings of a store. Each setting that this file does not contain has the default value in
    # config/toystore.yaml, which explains all settings.
    # The time zone of sale times and of the days of reports.
    zone: %s
    catalog:
      replicas: %d
      toys: false
      # With the value 0, not even a product with `restock: auto` refills itself.
      %srestock-to: 0

    replication:
      engine: %s
    logs:
      # With true, the nodes log each request, sale and order.
      requests: false
    cache:
      # The largest number of products in the cache of a front end. Each needs about 500 bytes.
      size: 10000
    %s\
    """
        .formatted(
            HostZone.name().orElse("''"),
            catalogs,
            restock == Restock.NEVER ? "" : "# ",
            EngineChange.name(chosen),
            hosts == null ? "" : hostSettings(path, hosts, catalogs));
  }

  /**
   * Returns the YAML for a store with explicit hosts. The text is appended directly after the
   * section {@code cache}, so its first lines can still belong to that section. All hosts get the
   * same ports, so that their firewalls can have the same rules.
   */
  private String hostSettings(Path path, List<String> hosts, int catalogs) {
    StringBuilder nodes = new StringBuilder();
    for (int id = 1; id <= hosts.size(); id++) {
      String host = hosts.get(id - 1);
      if (id <= catalogs) {
        nodes.append(node("catalog", id, id == 1 ? "" : "-" + id, host, 1));
      }
      nodes.append(node("order", id, "-" + id, host, 2));
      nodes.append(node("frontend", id, id == 1 ? "" : "-" + id, host, 3));
    }
    // After the loss of a host, purchases wait until the cache leases of the front ends have
    // expired. So a store with several hosts gets a short lease. A single server never waits for a
    // lost host. It keeps the longer default lease, which is less likely to expire while the server
    // pauses briefly.
    String lease =
        oneServer
            ? ""
            : """

              # After the loss of a host, purchases wait for an election and for one lease.
              lease: 300ms
            """;
    String jvm =
        oneServer
            ? "jvm:\n  # frontend: -Xmx3g\n  one-process: true"
            : "# jvm:\n#   frontend: -Xmx3g";
    String proxy =
        proxyUser == null
            ? ""
            : """
              # Only this user can connect to the socket of a front end in this directory.
              proxy-sockets: '%s'
              proxy-user: '%s'
            """
                .formatted(beside(path, "proxy"), proxyUser.replace("'", "''"));
    return """
    %s
    nodes:
    %s
    # Each connection of a buyer counts as 240 kB of the heap of a front end. The default heap has room
    # for 2,000 to 4,000 connections, and the following one for 12,000. At a proxy's socket, four
    # times as many fit.
    %s

    security:
      # The directory has the same path on all hosts.
      certificates: '%s'
    %s\
    """
        .formatted(lease, nodes, jvm, beside(path, "certificates"), proxy);
  }

  /**
   * Returns the path of a directory beside the settings file, escaped for a single-quoted YAML
   * string.
   */
  private static String beside(Path settings, String directory) {
    return settings.resolveSibling(directory).toString().replace("'", "''");
  }

  private static String node(String role, int id, String suffix, String host, int portOffset) {
    return "  - {name: %s, role: %s, id: %d, host: '%s', port-offset: %d}\n"
        .formatted(role + suffix, role, id, host, portOffset);
  }
}
