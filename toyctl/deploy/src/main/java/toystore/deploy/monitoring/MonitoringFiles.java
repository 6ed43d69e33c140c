package toystore.deploy.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.tls.CertificateFiles;
import toystore.internal.codec.Json;
import toystore.runtime.cluster.ReleaseCheck;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.process.NodeLauncher;

/**
 * Writes the settings of Prometheus and Grafana for one store. They are the shipped settings in
 * {@code config/} and {@code grafana/}, with the addresses of this store.
 */
final class MonitoringFiles {
  private static final String DEFAULT_TARGETS = "    static_configs:";
  private static final String DEFAULT_FRONT_END = "http://127.0.0.1:12503";
  private static final String DEFAULT_PROMETHEUS = "http://127.0.0.1:9090";

  private final StoreConfig config;
  private final Path home;
  private final Path directory;

  /**
   * Creates a writer for the given store.
   *
   * @param home the directory that contains config/ and grafana/
   * @param directory the directory for the generated files and for the data of both programs
   */
  MonitoringFiles(StoreConfig config, Path home, Path directory) {
    this.config = config;
    this.home = home.toAbsolutePath().normalize();
    this.directory = directory.toAbsolutePath().normalize();
  }

  Path prometheusData() {
    return directory.resolve("prometheus");
  }

  Path grafanaData() {
    return directory.resolve("grafana");
  }

  Path provisioning() {
    return directory.resolve("provisioning");
  }

  Path dashboards() {
    return home.resolve("grafana/dashboards");
  }

  /**
   * Writes the list of nodes. A running Prometheus reads the file again when it changes, so that it
   * also scrapes nodes that were added later.
   */
  void writeTargets() throws IOException {
    List<Map<String, Object>> targets = config.nodes().stream().map(this::target).toList();
    Files.createDirectories(directory);
    DurableFiles.replaceShared(targetsFile(), Json.toJson(targets));
  }

  private Path targetsFile() {
    return directory.resolve("targets.json");
  }

  private Map<String, Object> target(Node node) {
    return Map.of(
        "targets",
        List.of(node.address(config.observePort(node))),
        "labels",
        Map.of("node", node.name(), "role", NodeLauncher.roleName(node.role())));
  }

  /** Writes the configuration of Prometheus and returns its path. */
  Path writePrometheusConfig() throws IOException {
    writeTargets();
    return Files.writeString(prometheusConfigFile(), prometheusConfig(), UTF_8);
  }

  /**
   * Returns whether the Prometheus configuration on disk differs from the one that would be written
   * now. That happens if another installation of toyctl wrote it, or if the store's settings have
   * changed.
   */
  boolean isOutdated() throws IOException {
    Path file = prometheusConfigFile();
    return Files.exists(file) && !Files.readString(file).equals(prometheusConfig());
  }

  private Path prometheusConfigFile() {
    return directory.resolve("prometheus.yml");
  }

  private String prometheusConfig() throws IOException {
    String shipped = Files.readString(home.resolve("config/prometheus.yml"));
    int targets = shipped.indexOf(DEFAULT_TARGETS);
    if (targets < 0) {
      throw new IOException("config/prometheus.yml has no line '" + DEFAULT_TARGETS.trim() + "'");
    }
    return shipped
            .substring(0, targets)
            .replace(
                "- prometheus-rules.yml",
                "- " + quoted(home.resolve("config/prometheus-rules.yml")))
        + encryption()
        + "    file_sd_configs:\n      - files: ["
        + quoted(targetsFile())
        + "]\n"
        // Include the release number, so that isOutdated() returns true after each upgrade. toyctl
        // then restarts both Prometheus and Grafana, so that they load the new release's alerts and
        // dashboards.
        + "# Written by release "
        + ReleaseCheck.RELEASE
        + ".\n";
  }

  /**
   * Returns the TLS settings with which Prometheus reads the metrics of the nodes, or an empty
   * string if the store has no certificates.
   */
  private String encryption() {
    if (!config.security().encrypted()) {
      return "";
    }
    CertificateFiles files = new CertificateFiles(config.security().certificateDirectory());
    String own = quoted(files.of(CertificateFiles.MONITOR));
    return "    scheme: https\n    tls_config:\n      ca_file: "
        + quoted(files.authority())
        + "\n      cert_file: "
        + own
        + "\n      key_file: "
        + own
        + "\n";
  }

  /** Writes the data source and the list of dashboards for Grafana. */
  void writeGrafanaProvisioning(String prometheusUrl) throws IOException {
    String frontEnd = config.url(config.nodes(Role.FRONTEND).getLast());
    copyProvisioning(
        "datasources/prometheus.yml",
        Map.of(DEFAULT_PROMETHEUS, prometheusUrl, DEFAULT_FRONT_END, frontEnd));
    copyProvisioning("dashboards/toystore.yml", Map.of("$PWD", home.toString()));
  }

  private void copyProvisioning(String name, Map<String, String> changes) throws IOException {
    String text = Files.readString(home.resolve("grafana/provisioning").resolve(name));
    for (Map.Entry<String, String> change : changes.entrySet()) {
      text = text.replace(change.getKey(), change.getValue());
    }
    Path file = provisioning().resolve(name);
    Files.createDirectories(file.resolveSibling("."));
    Files.writeString(file, text, UTF_8);
  }

  /** Returns a path as a quoted YAML string. */
  private static String quoted(Path path) {
    return "'" + path.toString().replace("'", "''") + "'";
  }
}
