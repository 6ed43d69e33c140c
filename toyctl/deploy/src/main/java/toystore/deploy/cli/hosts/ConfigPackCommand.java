package toystore.deploy.cli.hosts;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.db.log.tls.CertificateFiles;
import toystore.deploy.change.ReplacementPlan;
import toystore.deploy.cli.security.CertsCommand;
import toystore.runtime.authority.CertificateSummary;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.RememberedSettings;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.process.NodePorts;

/** {@code toyctl config pack} */
@Command(
    name = "pack",
    description = {
      "Writes toystore-HOST.tar with the programs, the settings and only the keys of that host.",
      "There, 'tar -xf FILE -C /' puts them at the same paths as here."
    })
public final class ConfigPackCommand extends ToyctlCommand {
  /**
   * Matches the files in config/ that come with the distribution. Only these are made readable for
   * everybody, because the user's own files there may contain secrets.
   */
  private static final Pattern SHIPPED =
      Pattern.compile(
          "toystore[.]yaml|catalog[.]csv|logging.*[.]properties|prometheus-rules.*|Caddyfile|nginx[.]conf|profiles/.*");

  @Parameters(
      arity = "0..*",
      paramLabel = "HOST",
      description = "Hosts, as the settings name them. Default: all except this one.")
  private List<String> hosts = List.of();

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description = "Where to write the files (default: the current directory).")
  private Path directory = Path.of("");

  @Option(
      names = "--certificates-only",
      description = "Pack only keys and certificates, for a host whose nodes run.")
  private boolean certificatesOnly;

  @Option(
      names = "--replaces",
      paramLabel = "OLD",
      description = "HOST is new, and will replace this host with 'toyctl member replace'.")
  private @Nullable String replaced;

  @Option(
      names = "--joins",
      description = "HOST is new, and will join the store with 'toyctl member join'.")
  private boolean joins;

  /** The JSON output for one host. */
  record Packed(String host, List<String> nodes, String file) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    context.interruption().interruptThisThread();
    CertsCommand.Issuer issuer =
        new CertsCommand.Issuer(context, new CertsCommand.Validity()).requireAuthority();
    StoreConfig config = isForNewHost() ? withNewHost(issuer) : issuer.config;
    List<String> chosen = chosenHosts(config);
    Map<Path, Boolean> common = certificatesOnly ? Map.of() : commonFiles(issuer);
    List<Packed> packed = new ArrayList<>();
    TextTable table = new TextTable("HOST", "NODES", "FILE");
    for (String host : chosen) {
      Packed one = pack(issuer, config, host, common);
      packed.add(one);
      table.row(host, String.join(", ", one.nodes()), one.file());
    }
    output.data(packed, table::render);
    output.hint(
        "(umask 022; tar -xf FILE -C /)   # on its host; then delete it, since it has keys");
    return ExitCode.OK;
  }

  private boolean isForNewHost() {
    return joins || replaced != null;
  }

  /** Issues the certificates of a new host, and returns the settings with its nodes. */
  private StoreConfig withNewHost(CertsCommand.Issuer issuer)
      throws IOException, InterruptedException {
    if (joins && replaced != null) {
      throw usage(
          "--joins", "a host either joins or replaces another one; omit this option or --replaces");
    }
    if (hosts.size() != 1) {
      throw usage(joins ? "--joins" : "--replaces", "name exactly one new host");
    }
    RecordedSettings recorded = ClusterFile.read(context.dataDirectory());
    StoreConfig present =
        recorded == null ? issuer.config : recorded.withRecordedReplicas(issuer.config);
    if (replaced == null) {
      ReplacementPlan plan = ReplacementPlan.joining(present, hosts.getFirst());
      for (Node node : plan.newNodes()) {
        // Copy the additional host names from the certificate of an existing node with the same
        // role, because a proxy expects all front ends to present the same name.
        issuer.issue(node, furtherNames(issuer, present.nodes(node.role()).getLast()));
      }
      return plan.result();
    }
    ReplacementPlan plan = new ReplacementPlan(present, replaced, hosts.getFirst());
    for (Map.Entry<Node, Node> pair : plan.successors().entrySet()) {
      issuer.issue(pair.getValue(), furtherNames(issuer, pair.getKey()));
    }
    return plan.result();
  }

  /**
   * Returns the host names in a node's certificate, except the node's own host. Clients may reach a
   * front end under these additional names.
   */
  private static List<String> furtherNames(CertsCommand.Issuer issuer, Node node)
      throws IOException {
    List<String> names = new ArrayList<>(issuer.authority.hostsOf(node.name()));
    names.remove(node.host());
    return names;
  }

  /**
   * Returns the files of the data directory that record the store's current nodes and settings, if
   * other hosts need them in addition to the settings file. They need them if the tar file is for a
   * new host, if the store was restored, or if nodes were added or removed. In these cases the
   * settings file alone may not describe the store. In all other cases, returns an empty list.
   */
  private List<Path> recordedFiles() {
    Path data = context.dataDirectory();
    return !isForNewHost()
            && !Files.exists(NodeChanges.file(data))
            && !Files.exists(RememberedSettings.restored(data))
        ? List.of()
        : Stream.of(
                RecordedSettings.file(data),
                NodeChanges.file(data),
                RememberedSettings.pointer(data))
            .filter(Files::exists)
            .toList();
  }

  private List<String> chosenHosts(StoreConfig config) throws InterruptedException {
    List<String> all = config.nodes().stream().map(Node::host).distinct().toList();
    List<String> others = new ArrayList<>(all);
    NodePorts.local(config.nodes()).forEach(node -> others.remove(node.host()));
    List<String> chosen = hosts.isEmpty() ? others : hosts;
    if (chosen.isEmpty() || !all.containsAll(chosen)) {
      throw usage("HOST", "name hosts of the store, which are " + String.join(", ", all));
    }
    return chosen;
  }

  /**
   * Returns the files that all hosts get. Each file is mapped to whether it is made readable for
   * everybody.
   */
  private Map<Path, Boolean> commonFiles(CertsCommand.Issuer issuer) throws IOException {
    Map<Path, Boolean> files = new HashMap<>();
    Path config = context.distribution().home().resolve("config");
    for (Path part : context.distribution().parts()) {
      try (Stream<Path> all = Files.walk(part, FileVisitOption.FOLLOW_LINKS)) {
        // Skip hidden, .pem and .tar files. A user may keep private keys, temporary files with
        // private keys, or the tar files for other hosts in config/.
        all.filter(Files::isRegularFile)
            .filter(file -> !file.getFileName().toString().matches("[.].*|.*[.](pem|tar).*"))
            .forEach(file ->
                files.put(
                    file.toAbsolutePath().normalize(),
                    !part.equals(config)
                        || SHIPPED.matcher(part.relativize(file).toString()).matches()));
      }
    }
    // The user of the systemd service must be able to read the settings file, so make the file
    // readable for everybody. This is unnecessary if the file lies in the data directory or the
    // certificate directory, because that user becomes the owner of all files there.
    Path settings = settingsFile(issuer.config).toAbsolutePath().normalize();
    files.put(
        settings,
        Stream.of(context.dataDirectory(), issuer.files.directory())
            .noneMatch(owned -> settings.startsWith(owned.toAbsolutePath().normalize())));
    recordedFiles().forEach(file -> files.put(file, false));
    if (Files.exists(issuer.files.tokens())) {
      files.put(issuer.files.tokens(), false);
    }
    return files;
  }

  /**
   * Returns the path of the settings file. Fails if there is none. Also fails if the file alone
   * does not describe the current store, unless the {@link #recordedFiles} are packed with it.
   */
  private Path settingsFile(StoreConfig config) {
    Path given = context.configFile();
    Path file = given == null ? RememberedSettings.file(context.dataDirectory()) : given;
    if (file == null
        || (recordedFiles().isEmpty()
            && !identity(StoreConfig.loadOnly(file)).equals(identity(config)))) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "--config",
          "the other hosts need a settings file with the present name, nodes, port base, engine and"
              + " certificates of the store",
          "toyctl config show --changed");
    }
    return file;
  }

  private static List<Object> identity(StoreConfig config) {
    return List.of(
        config.cluster(),
        Set.copyOf(config.nodes()),
        config.portBase(),
        config.replication().engine(),
        config.security().certificates());
  }

  private Packed pack(
      CertsCommand.Issuer issuer, StoreConfig config, String host, Map<Path, Boolean> common)
      throws IOException, InterruptedException {
    CertificateFiles files = issuer.files;
    List<String> nodes =
        config.nodes().stream().filter(node -> node.host().equals(host)).map(Node::name).toList();
    // Replace the colons of an IPv6 address, because tar and scp treat a name with a colon as a
    // file on another host.
    Path target = directory.resolve("toystore-" + host.replace(':', '-') + ".tar");
    try (HostArchive archive = new HostArchive(target, context.distribution().home())) {
      for (Path file : common.keySet()) {
        if (Boolean.TRUE.equals(common.get(file))) {
          archive.addForEverybody(file);
        } else {
          archive.add(file);
        }
      }
      archive.add(files.authority());
      long lastExpiryMs = System.currentTimeMillis();
      for (String node : nodes) {
        archive.add(files.of(node));
        lastExpiryMs = Math.max(lastExpiryMs, CertificateSummary.read(files.of(node)).expiryMs());
      }
      // Make the operator certificate, which toyctl uses, valid for longer than the certificates of
      // the nodes. A metric warns before a node's certificate expires, but no metric covers the
      // operator certificate. So it must not be the first to expire.
      Duration validity = Duration.ofMillis(lastExpiryMs - System.currentTimeMillis()).plusDays(2);
      archive.addSecret(
          files.of(CertificateFiles.OPERATOR), issuer.authority.issueOperator(validity).bytes());
      archive.finish();
    }
    return new Packed(host, nodes, target.toString());
  }
}
