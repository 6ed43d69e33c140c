package toystore.deploy.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.internal.time.Deadline;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.status.MonitoringService;

class MonitoringTest {
  private static final Path HOME = Path.of(System.getProperty("toyctl.home"));
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String PROMETHEUS_PORT =
      "$(for a; do case $a in --web.listen-address=*) echo ${a##*:};; esac; done)";

  @TempDir private Path directory = Path.of("");
  private final StoreConfig config = StoreConfig.load(null).withPortBase(21_500).withFrontends(2);
  private Path data = directory;
  private Path programs = directory;

  @BeforeEach
  void prepareDirectories() throws IOException {
    data = Files.createDirectories(directory.resolve("data"));
    programs = Files.createDirectories(directory.resolve("installed/bin"));
  }

  private List<MonitoringService> start() throws InterruptedException {
    return new Monitoring(data).start(config, data, HOME, programs.toString(), Deadline.in(LIMIT));
  }

  /** Creates a program that answers each readiness check, and nothing else. */
  private void install(String name, String port) throws IOException {
    Path answers = directory.resolve("answers");
    for (String path : List.of("-/ready", "api/health")) {
      Path file = answers.resolve(path);
      Files.createDirectories(file.resolveSibling("."));
      Files.writeString(file, "ready");
    }
    Path settings = directory.resolve("installed/conf/defaults.ini");
    Files.createDirectories(settings.resolveSibling("."));
    Files.writeString(settings, "");
    Path program = programs.resolve(name);
    Files.writeString(
        program,
        "#!/bin/sh\nfor last; do :; done\nexport last\nexec '%s/bin/jwebserver' -b 127.0.0.1 -p %s -d '%s'\n"
            .formatted(System.getProperty("java.home"), port, answers),
        UTF_8);
    assertThat(program.toFile().setExecutable(true)).isTrue();
  }

  @Test
  @Tag("slow")
  @DisplayName("Both programs are started once, and stopped")
  void startsAndStops() throws Exception {
    install("prometheus", PROMETHEUS_PORT);
    install("grafana", "$GF_SERVER_HTTP_PORT");
    Monitoring monitoring = new Monitoring(data);
    try {
      List<MonitoringService> started = start();

      assertThat(started).extracting(MonitoringService::problem).containsOnlyNulls();
      assertThat(started)
          .extracting(MonitoringService::name)
          .containsExactly("prometheus", "grafana");
      assertThat(monitoring.running()).isEqualTo(started);
      assertThat(start()).isEqualTo(started);
      Path provisioning = data.resolve("monitoring/provisioning");
      assertThat(provisioning.resolve("datasources/prometheus.yml"))
          .content()
          .contains("url: " + started.getFirst().url())
          .contains("http://127.0.0.1:21503/orders/");
      assertThat(provisioning.resolve("dashboards/toystore.yml"))
          .content()
          .contains("path: " + HOME.toAbsolutePath() + "/grafana/dashboards");
    } finally {
      assertThat(monitoring.stop(Deadline.in(LIMIT))).containsExactly("grafana", "prometheus");
    }
    assertThat(monitoring.running()).isEmpty();
    assertThat(monitoring.isWanted()).isFalse();
  }

  @Test
  @Tag("slow")
  @DisplayName("After an upgrade, both programs start again with the new alerts and dashboards")
  void anotherInstallationRestartsThem() throws Exception {
    Path starts = directory.resolve("starts");
    install("prometheus", "$(echo prometheus >>'" + starts + "')" + PROMETHEUS_PORT);
    install("grafana", "$(echo grafana >>'" + starts + "')$GF_SERVER_HTTP_PORT");
    Path upgraded = Files.createSymbolicLink(directory.resolve("upgraded"), HOME.toAbsolutePath());
    Monitoring monitoring = new Monitoring(data);
    try {
      List<MonitoringService> before = start();
      // Without the programs, nothing could take the place of those that run.
      assertThat(monitoring.start(config, data, upgraded, "", Deadline.in(LIMIT)))
          .isEqualTo(before);

      for (Path spelling : List.of(data, data.resolve("."))) {
        assertThat(
                monitoring.start(
                    config, spelling, upgraded, programs.toString(), Deadline.in(LIMIT)))
            .extracting(MonitoringService::problem)
            .containsOnlyNulls();
      }

      assertThat(Files.readAllLines(starts))
          .containsExactly("prometheus", "grafana", "prometheus", "grafana");
      assertThat(data.resolve("monitoring/prometheus.yml"))
          .content()
          .contains(upgraded + "/config/prometheus-rules.yml");
      assertThat(data.resolve("monitoring/provisioning/dashboards/toystore.yml"))
          .content()
          .contains(upgraded + "/grafana/dashboards");

      Files.delete(programs.resolve("grafana"));
      assertThat(start()).extracting(MonitoringService::problem).containsOnlyNulls();
      assertThat(Files.readAllLines(starts)).hasSize(5).endsWith("prometheus");
    } finally {
      var _ = monitoring.stop(Deadline.in(LIMIT));
      Files.delete(upgraded);
    }
  }

  @Test
  @DisplayName("If a program is missing, the result says how to get it")
  void missingProgramsAreExplained() throws Exception {
    assertThat(start())
        .extracting(MonitoringService::line)
        .satisfiesExactly(
            line -> assertThat(line).startsWith("prometheus: not installed").contains("apt-get"),
            line -> assertThat(line).startsWith("grafana: "));
    assertThat(new Monitoring(data).isWanted()).isFalse();
  }

  @Test
  @DisplayName("Prometheus scrapes every node of the store, and loads the shipped alerts")
  void settingsContainAllNodes() throws IOException {
    Path settings =
        new MonitoringFiles(config, HOME, data.resolve("monitoring")).writePrometheusConfig();

    assertThat(settings)
        .content()
        .contains("'" + HOME.toAbsolutePath().resolve("config/prometheus-rules.yml") + "'")
        .doesNotContain("12701");
    JsonNode targets =
        Json.mapper().readTree(Files.readAllBytes(data.resolve("monitoring/targets.json")));
    assertThat(targets).hasSize(config.nodes().size());
    assertThat(targets.findValuesAsString("node")).contains("catalog", "order-3", "frontend-2");
    assertThat(targets.get(0).get("targets").get(0).asString()).startsWith("127.0.0.1:217");
  }

  @ParameterizedTest
  @Tag("slow")
  @DisplayName(
      "A packaged Grafana starts without its wrapper, downloads nothing and writes only data")
  @ValueSource(strings = {"public/app/plugins/datasource", "data/plugins-bundled"})
  void packagedGrafanaStarts(String plugins) throws Exception {
    Path plugin = directory.resolve("installed/share/grafana/" + plugins + "/prometheus");
    Files.writeString(Files.createDirectories(plugin).resolve("plugin.json"), "{}");

    assertThat(variablesOfPackagedGrafana())
        .contains(
            "GF_PLUGINS_PREINSTALL_DISABLED=true",
            "GF_PATHS_PLUGINS=" + data,
            "GF_PATHS_LOGS=" + data)
        .as("nobody can log in, and no other name reaches it")
        .contains("GF_AUTH_BASIC_ENABLED=false", "GF_AUTH_DISABLE_LOGIN_FORM=true")
        .contains("GF_SERVER_DOMAIN=127.0.0.1", "GF_SERVER_ENFORCE_DOMAIN=true");
  }

  @Test
  @Tag("slow")
  @DisplayName("A Grafana without the Prometheus plugin may download that plugin")
  void missingPluginIsDownloaded() throws Exception {
    assertThat(variablesOfPackagedGrafana())
        .contains("GF_PLUGINS_PREINSTALL_DISABLED=false", "GF_PATHS_PLUGINS=" + data)
        .containsPattern("GF_PLUGINS_DISABLE_PLUGINS=.*loki")
        .doesNotContainPattern("GF_PLUGINS_DISABLE_PLUGINS=.*prometheus");
  }

  private String variablesOfPackagedGrafana() throws Exception {
    install("prometheus", PROMETHEUS_PORT);
    Path variables = directory.resolve("variables");
    install("grafana", "$(env | grep ^GF_ >'" + variables + "'; echo $GF_SERVER_HTTP_PORT)");
    Path home = directory.resolve("installed/share/grafana");
    Path wrapper = programs.resolve("grafana");
    Files.copy(wrapper, Files.createDirectories(home.resolve("bin")).resolve("grafana"));
    Files.move(directory.resolve("installed/conf"), home.resolve("conf"));
    Files.writeString(wrapper, "#!/bin/sh\necho 'grafana.ini: permission denied'\nexit 1\n");
    try {
      assertThat(start()).extracting(MonitoringService::problem).containsOnlyNulls();
      return Files.readString(variables);
    } finally {
      var _ = new Monitoring(data).stop(Deadline.in(LIMIT));
    }
  }

  /** The panels of all dashboards. */
  private static List<JsonNode> panels() throws IOException {
    List<JsonNode> panels = new ArrayList<>();
    try (var files = Files.newDirectoryStream(HOME.resolve("grafana/dashboards"), "*.json")) {
      for (Path file : files) {
        Json.tree(Files.readAllBytes(file)).path("panels").forEach(panels::add);
      }
    }
    return panels;
  }

  private static List<String> queries() throws IOException {
    return panels().stream().flatMap(panel -> panel.findValuesAsString("expr").stream()).toList();
  }

  @Test
  @DisplayName("No state timeline is coloured by thresholds, because Grafana then skips its states")
  void timelinesKeepTheirStates() throws IOException {
    assertThat(panels())
        .filteredOn(panel -> panel.path("type").asString().equals("state-timeline"))
        .extracting(panel -> panel.at("/fieldConfig/defaults/color/mode").asString())
        .containsOnly("fixed");
  }

  @Test
  @DisplayName("A panel shows one store, and no alert reads the metrics of other programs")
  void metricsHaveTheJob() throws IOException {
    String rules = Files.readString(HOME.resolve("config/prometheus-rules.yml"));
    String common = "up|(hikaricp|jvm|process|system)_\\w+";
    Pattern ofAllStores =
        Pattern.compile("\\b(toystore_\\w+|" + common + ")\\b(?!\\{job=\"\\$job\")");
    Pattern ofAllPrograms = Pattern.compile("\\b(" + common + ")\\b(?!\\{job=~\"toystore)");

    assertThat(queries()).filteredOn(ofAllStores.asPredicate()).isEmpty();
    assertThat(rules.lines().filter(line -> !line.matches(" *(#|summary:|help:).*")))
        .filteredOn(ofAllPrograms.asPredicate())
        .isEmpty();
  }

  @Test
  @DisplayName("No panel has a range that is too short for one scrape a minute")
  void rangesHaveTwoSamples() throws IOException {
    assertThat(queries()).filteredOn(Pattern.compile("\\[(\\d+s|[12]m)").asPredicate()).isEmpty();
  }

  @Test
  @DisplayName("No panel shows a constant 0 when the nodes that it describes are down")
  void missingDataAreNotZero() throws IOException {
    assertThat(queries()).filteredOn(query -> query.contains("vector(0)")).isEmpty();
  }

  @Test
  @DisplayName("A legend of routes, steps or reasons lists only those that were used")
  void legendsOmitIdleSeries() throws IOException {
    assertThat(panels().stream().flatMap(panel -> panel.path("targets").valueStream()))
        .filteredOn(
            target -> target.path("legendFormat").asString().matches(".*(route|step|reason).*"))
        .extracting(target -> target.path("expr").asString())
        .isNotEmpty()
        .allMatch(query -> query.endsWith(" > 0"));
  }

  @Test
  @DisplayName("The first screen shows the leader, the orders of each replica, and the cache")
  void firstScreenAnswersTheExperiment() throws IOException {
    JsonNode dashboard =
        Json.tree(Files.readAllBytes(HOME.resolve("grafana/dashboards/store.json")));
    List<String> queries =
        dashboard
            .path("panels")
            .valueStream()
            .filter(panel -> panel.at("/gridPos/y").asInt() + panel.at("/gridPos/h").asInt() <= 12)
            .flatMap(panel -> panel.findValuesAsString("expr").stream())
            .toList();

    assertThat(String.join("\n", queries))
        .contains(
            "toystore_raft_leader",
            "toystore_orders{job=\"$job\"}[",
            "cache_hits",
            "cache_misses",
            "cache_invalidations");
  }

  @ParameterizedTest
  @DisplayName("An annotation also has its query where Grafana 10.3 to 11.6.1 read it")
  @ValueSource(strings = {"store", "replication", "nodes"})
  void annotationsSuitOlderVersions(String name) throws IOException {
    JsonNode dashboard =
        Json.tree(Files.readAllBytes(HOME.resolve("grafana/dashboards/" + name + ".json")));
    assertThat(dashboard.at("/annotations/list")).isNotEmpty();
    for (JsonNode annotation : dashboard.at("/annotations/list")) {
      assertThat(annotation.path("expr").asString())
          .isEqualTo(annotation.at("/target/expr").asString());
      assertThat(annotation.path("step").asString())
          .isEqualTo(annotation.at("/target/interval").asString());
    }
  }
}
