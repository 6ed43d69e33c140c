package toystore.backup;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import toystore.client.internal.ApiHttpClient;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.time.Deadline;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.RowProgress;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Cluster;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.process.NodeLauncher;
import toystore.toyctl.cluster.process.NodeOverrides;
import toystore.toyctl.cluster.process.NodePorts;
import toystore.toyctl.cluster.process.ThrowawayCertificates;
import toystore.toyctl.cluster.verify.Verifier;
import toystore.toyctl.cluster.verify.VerifyReport;

/**
 * Checks that a backup can be restored. It restores the backup to a temporary directory, starts one
 * replica of each group on free ports, verifies the replicas like {@code toyctl verify}, and
 * compares them with the backup. Then it deletes them.
 *
 * <p>The replicas hold real data, so they get temporary certificates that only this check can read.
 * No other client can then connect to them.
 */
public final class BackupCheck {
  private static final Duration START_TIME = Duration.ofMinutes(2);

  private final Distribution distribution;
  private final Duration timeout;
  private volatile Supplier<String> progress = () -> "";

  /**
   * @param timeout the time limit for each step of the verification
   */
  public BackupCheck(Distribution distribution, Duration timeout) {
    this.distribution = distribution;
    this.timeout = timeout;
  }

  /**
   * Checks a backup.
   *
   * @param temporary the directory below which the temporary store is created
   * @return the result of the verification
   * @throws ToyctlException if the backup cannot be restored, or if the restored store differs from
   *     the backup
   */
  public VerifyReport check(BackupFiles backup, Path temporary)
      throws IOException, InterruptedException {
    Path settings = backup.settings();
    if (settings != null) {
      var _ = StoreConfig.loadOnly(settings);
    }
    StoreConfig config = NodePorts.withFreePorts(smallest(StoreConfig.load(null)));
    return CheckDirectory.in(temporary, config.nodes())
        .use(directory -> restoreAndVerify(backup, config, directory));
  }

  /** Returns a short text that describes the progress of the check. Thread-safe. */
  public String progress() {
    return progress.get();
  }

  private VerifyReport restoreAndVerify(BackupFiles backup, StoreConfig config, Path directory)
      throws IOException, InterruptedException {
    Path data = CheckDirectory.data(directory);
    progress = () -> "restoring, " + RowProgress.written(data);
    // Turn automatic restocking off, because a restocked product would differ from the backup.
    Path file = Files.writeString(directory.resolve("check.yaml"), "catalog: {restock-to: 0}");
    var _ = new BackupRestorer(config, file, distribution).restore(backup, data, _ -> {});
    StoreConfig closed =
        config.withCertificates(directory.resolve("certificates").toAbsolutePath().toString());
    try (ThrowawayCertificates _ = new ThrowawayCertificates(closed);
        ApiHttpClient http = new ApiHttpClient()) {
      return verify(backup, closed, data, new NodeClient(http, closed));
    }
  }

  /**
   * Returns the settings of a store with one replica in each group. More replicas would only read
   * the same backup files again, and reading them takes most of the time of a check.
   */
  private static StoreConfig smallest(StoreConfig config) {
    List<Node> nodes = Stream.of(Role.values()).map(role -> config.nodes(role).getFirst()).toList();
    return StoreConfig.load(
        null,
        new RecordedSettings(
            config.cluster(),
            config.portBase(),
            1,
            1,
            config.replication().engine(),
            config.security().certificates(),
            nodes,
            false,
            NodeChanges.NONE));
  }

  private VerifyReport verify(BackupFiles backup, StoreConfig config, Path data, NodeClient client)
      throws IOException, InterruptedException {
    // Pass the temporary certificates in an environment variable. It takes precedence over all
    // settings files, and replaces a variable of the same name that the user has set.
    Map<String, String> variables =
        Map.of(
            StoreConfig.ENVIRONMENT_PREFIX + "SECURITY_CERTIFICATES",
            config.security().certificates());
    NodeOverrides overrides = new NodeOverrides.SameForAll(null, true, variables);
    new Cluster(
            config,
            data,
            () -> new NodeLauncher(distribution, config, overrides, data, distribution.aotCaches()),
            client)
        .startUntilReady(config.replicas(), null, Deadline.in(START_TIME));
    Verifier verifier = new Verifier(config, client, timeout);
    progress = () -> "verifying, " + verifier.progress();
    VerifyReport report = verifier.verify();
    List<String> differences = new ArrayList<>(verifier.findings());
    differences.addAll(differences(backup.manifest().orders(), backup.products(), report));
    if (report.result() != VerifyReport.Result.EQUAL || !differences.isEmpty()) {
      throw new ToyctlException(
          ExitCode.VERIFICATION_FAILED,
          "backup " + BackupDirectory.name(backup),
          "the restored store is not correct: " + String.join("; ", differences),
          "toyctl backup create");
    }
    return report;
  }

  /** Returns one sentence for each difference between the restored replicas and the backup. */
  static List<String> differences(
      BackupManifest.Orders orders, List<Stock> products, VerifyReport report) {
    List<String> differences = new ArrayList<>();
    for (VerifyReport.Replica replica : report.replicas()) {
      boolean sameHash = orders.count() == 0 || orders.hash().equals(replica.hash());
      if (replica.orders() == null || replica.orders() != orders.count() || !sameHash) {
        differences.add(
            replica.node()
                + " has "
                + replica.orders()
                + " orders with the hash "
                + replica.hash()
                + ", but the backup has "
                + orders.count()
                + " with the hash "
                + orders.hash());
      }
    }
    Map<Boolean, List<Stock>> arePools =
        products.stream().collect(Collectors.partitioningBy(row -> row.saleSetup().pool()));
    differences.addAll(differences("product", requireNonNull(arePools.get(false)), report.stock()));
    differences.addAll(differences("pool", requireNonNull(arePools.get(true)), report.pools()));
    return differences;
  }

  private static List<String> differences(
      String kind, List<Stock> saved, List<VerifyReport.Product> verified) {
    List<String> differences = new ArrayList<>();
    List<String> expected = saved.stream().map(BackupCheck::afterRestore).toList();
    List<String> restored =
        verified.stream().map(p -> stock(p.name(), p.stocked(), p.onHand(), p.sold())).toList();
    for (int i = 0; i < Math.max(expected.size(), restored.size()); i++) {
      String one = i < expected.size() ? expected.get(i) : "no " + kind;
      String other = i < restored.size() ? restored.get(i) : "no " + kind;
      if (!one.equals(other)) {
        differences.add("the backup has " + one + ", but the restored catalog has " + other);
      }
    }
    return differences;
  }

  /**
   * Describes the stock that a product should have after a restore. A restore ends all
   * reservations, so the reserved units are normally on hand again.
   *
   * <p>The exception is a product with a shortfall: buyers have more units than really exist, and
   * the stocked quantity includes these missing units. The freed units then cover the shortfall
   * first. Each unit that covers it lowers the stocked quantity by one, and does not go on hand.
   */
  private static String afterRestore(Stock product) {
    long paid = Math.min(product.reservedUnits(), requireNonNullElse(product.shortfall(), 0L));
    return stock(
        product.name(),
        product.stocked() - paid,
        product.onHand() + product.reservedUnits() - paid,
        product.sold());
  }

  private static String stock(String name, long stocked, long onHand, long sold) {
    return name + " (" + stocked + " stocked, " + onHand + " on hand, " + sold + " sold)";
  }
}
