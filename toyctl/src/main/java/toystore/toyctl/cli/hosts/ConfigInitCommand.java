package toystore.toyctl.cli.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.config.ConfigException;
import toystore.config.EngineChange;
import toystore.config.ReplicationSettings.Engine;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl config init} */
@Command(
    name = "init",
    description = {
      "Writes a settings file for a store on several hosts. All hosts use the same file.",
      "Each host gets an order replica, a catalog replica and a front end."
    })
public final class ConfigInitCommand implements Callable<Integer> {
  /** More catalog replicas than this number are not possible. */
  private static final int MAX_CATALOG_REPLICAS = 3;

  private static final int MAX_HOSTS = 7;

  private final CommandContext context;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "The new settings file (default: store.yaml).")
  private Path file = Path.of("store.yaml");

  @Option(
      names = "--hosts",
      required = true,
      split = ",",
      paramLabel = "HOST",
      description =
          "The addresses or names under which the hosts reach each other. An odd number, such as 3."
              + " A name must not belong to a loopback address in /etc/hosts of its own host, such"
              + " as 127.0.1.1 on Debian.")
  private List<String> hosts = List.of();

  @Option(
      names = "--engine",
      paramLabel = "ratis|builtin",
      description = "The engine that replicates the orders and the catalog (default: ratis).")
  private String engine = EngineChange.name(Engine.RATIS);

  public ConfigInitCommand(CommandContext context) {
    this.context = context;
  }

  /** The JSON output. */
  record NewSettings(String file, List<String> nodes) {}

  @Override
  public Integer call() throws IOException {
    requireSuitableHosts();
    Engine chosen = EngineChange.engine(engine);
    Path path = file.toAbsolutePath().normalize();
    try {
      Files.writeString(
          path, text(path, chosen), StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      throw new ToyctlException(
          ExitCode.USAGE, file.toString(), "the file exists; nothing was changed", null, e);
    }
    NewSettings written;
    try {
      written =
          new NewSettings(
              path.toString(),
              StoreConfig.loadOnly(path).nodes().stream().map(Node::name).toList());
    } catch (ConfigException e) {
      // A host is invalid. The exception says which one.
      Files.delete(path);
      throw e;
    }
    context
        .output()
        .outcome(written, () -> "wrote " + file + " with " + written.nodes().size() + " nodes");
    context.output().hint("toyctl --config " + ShellWord.quoted(file.toString()) + " certs init");
    return ExitCode.OK;
  }

  private void requireSuitableHosts() {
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
      throw new ToyctlException(ExitCode.USAGE, "--hosts", problem, "toyctl config init --help");
    }
  }

  /** All hosts use the same ports, so that their firewalls need the same rules. */
  private String text(Path path, Engine chosen) {
    int catalogs = hosts.size() < MAX_CATALOG_REPLICAS ? 1 : MAX_CATALOG_REPLICAS;
    StringBuilder nodes = new StringBuilder();
    for (int id = 1; id <= hosts.size(); id++) {
      if (id <= catalogs) {
        nodes.append(node("catalog", id, id == 1 ? "" : "-" + id, 1));
      }
      nodes.append(node("order", id, "-" + id, 2));
      nodes.append(node("frontend", id, id == 1 ? "" : "-" + id, 3));
    }
    return """
    # The settings of a store on several hosts. All hosts use the same file. Each setting that this
    # file does not contain has the default value in config/toystore.yaml, which explains all
    # settings.

    nodes:
    %s
    catalog:
      replicas: %d

    replication:
      engine: %s

    security:
      # Every host needs the certificates in this directory, except the file ca-key.pem.
      certificates: '%s'
    """
        .formatted(
            nodes,
            catalogs,
            EngineChange.name(chosen),
            path.resolveSibling("certificates").toString().replace("'", "''"));
  }

  private String node(String role, int id, String suffix, int portOffset) {
    return "  - {name: %s, role: %s, id: %d, host: '%s', port-offset: %d}\n"
        .formatted(role + suffix, role, id, hosts.get(id - 1), portOffset);
  }
}
