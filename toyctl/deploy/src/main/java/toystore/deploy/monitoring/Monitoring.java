package toystore.deploy.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.datadir.MonitoringData;
import toystore.toyctl.cluster.process.DetachedProcess;
import toystore.toyctl.cluster.status.MonitoringService;

/**
 * Starts and stops Prometheus, which collects the metrics of a store, and Grafana, which shows
 * them. Both run on this host and keep their files below the data directory of the store.
 */
public final class Monitoring {
  private static final Duration RESTART_STOP_TIMEOUT = Duration.ofSeconds(10);
  private static final String PROMETHEUS_MISSING =
      "not installed; Debian: apt-get install prometheus; others: https://prometheus.io/download";
  private static final String GRAFANA_MISSING =
      "not installed; get it from https://grafana.com/grafana/download";

  /** The plugins that Grafana 13.2 downloads by default, except the one for Prometheus. */
  private static final String NEEDLESS_PLUGINS =
      "elasticsearch,influxdb,jaeger,loki,mssql,mysql,opentsdb,stackdriver,tempo,zipkin,"
          + "grafana-advisor-app,grafana-exploretraces-app,grafana-lokiexplore-app,"
          + "grafana-metricsdrilldown-app,grafana-postgresql-datasource,grafana-pyroscope-app,"
          + "grafana-pyroscope-datasource";

  private final MonitoringProcess prometheus;
  private final MonitoringProcess grafana;

  public Monitoring(Path data) {
    this.prometheus = new MonitoringProcess(data, MonitoringData.PROMETHEUS, 9090, "/-/ready");
    this.grafana = new MonitoringProcess(data, MonitoringData.GRAFANA, 3000, "/api/health");
  }

  /**
   * Returns whether a user has started either program and has not stopped it, even if its process
   * has ended since.
   */
  public boolean isWanted() {
    return prometheus.isWanted() || grafana.isWanted();
  }

  /**
   * Starts each program that is installed and not running. If the generated settings are outdated,
   * it also restarts the running programs, which would otherwise keep the alerts and dashboards of
   * the previous release.
   *
   * @param home the directory that contains config/ and grafana/
   * @param path the directories in which to look for the programs, as in the variable PATH
   */
  public List<MonitoringService> start(
      StoreConfig config, Path data, Path home, String path, Deadline deadline)
      throws InterruptedException {
    MonitoringFiles files = new MonitoringFiles(config, home, MonitoringData.directory(data));
    Optional<Path> installed = DetachedProcess.find("prometheus", path);
    boolean restart;
    try {
      restart = installed.isPresent() && files.isOutdated();
    } catch (IOException e) {
      return List.of(
          new MonitoringService(MonitoringData.PROMETHEUS, null, FailureText.reasonWithPath(e)));
    }
    MonitoringService first =
        start(
            prometheus,
            MonitoringData.PROMETHEUS,
            installed,
            PROMETHEUS_MISSING,
            restart,
            program -> {
              MonitoringData.rotateLogs(data, config.logs());
              Path settings = files.writePrometheusConfig();
              return port -> prometheusCommand(program, settings, files, port);
            },
            deadline);
    String prometheusUrl = first.url();
    if (prometheusUrl == null) {
      return List.of(
          first, new MonitoringService(MonitoringData.GRAFANA, null, "it needs Prometheus"));
    }
    try {
      files.writeTargets();
    } catch (IOException e) {
      return List.of(
          first,
          new MonitoringService(MonitoringData.GRAFANA, null, FailureText.reasonWithPath(e)));
    }
    return List.of(
        first,
        start(
            grafana,
            MonitoringData.GRAFANA,
            DetachedProcess.find("grafana", path)
                .or(() -> DetachedProcess.find("grafana-server", path)),
            GRAFANA_MISSING,
            restart,
            program -> {
              MonitoringData.rotateLogs(data, config.logs());
              files.writeGrafanaProvisioning(prometheusUrl);
              return port -> grafanaCommand(program, files, port);
            },
            deadline));
  }

  /** Writes the settings of a program, and returns how to start it. */
  @FunctionalInterface
  private interface Preparation {
    MonitoringProcess.Commands prepare(Path program) throws IOException;
  }

  private static MonitoringService start(
      MonitoringProcess process,
      String name,
      Optional<Path> program,
      String missing,
      boolean restart,
      Preparation preparation,
      Deadline deadline)
      throws InterruptedException {
    Optional<String> running = process.url();
    if (running.isPresent() && (!restart || program.isEmpty())) {
      return new MonitoringService(name, running.get(), null);
    }
    if (program.isEmpty()) {
      return new MonitoringService(name, null, missing);
    }
    try {
      if (running.isPresent()) {
        boolean _ = process.stop(Deadline.in(RESTART_STOP_TIMEOUT));
      }
      String url = process.start(preparation.prepare(program.get()), deadline);
      return new MonitoringService(name, url, null);
    } catch (IOException e) {
      return new MonitoringService(name, null, FailureText.reasonWithPath(e));
    }
  }

  private static MonitoringProcess.Command prometheusCommand(
      Path program, Path settings, MonitoringFiles files, int port) {
    return new MonitoringProcess.Command(
        List.of(
            program.toString(),
            "--config.file=" + settings,
            "--storage.tsdb.path=" + files.prometheusData(),
            "--web.listen-address=127.0.0.1:" + port,
            "--enable-feature=exemplar-storage",
            "--log.level=warn"),
        Map.of());
  }

  private static MonitoringProcess.Command grafanaCommand(
      Path program, MonitoringFiles files, int port) throws IOException {
    Path home = grafanaHome(program);
    // Prefer the real executable. Grafana's system package puts a wrapper script on the PATH, and
    // that script passes settings files that only the user "grafana" can read.
    Path unwrapped = home.resolve("bin/grafana");
    Path executable = Files.isExecutable(unwrapped) ? unwrapped : program;
    List<String> words = new ArrayList<>(List.of(executable.toString()));
    if (executable.endsWith("grafana")) {
      words.add("server");
    }
    words.addAll(List.of("--homepath", home.toString()));
    // Make Grafana log only warnings and errors, and only to its console. That output goes to a log
    // file whose size toyctl limits.
    Map<String, String> environment =
        new HashMap<>(Map.of("GF_LOG_MODE", "console", "GF_LOG_LEVEL", "warn"));
    environment.put("GF_PATHS_LOGS", files.grafanaData().resolve("log").toString());
    environment.put("GF_PATHS_PLUGINS", files.grafanaData().resolve("plugins").toString());
    boolean complete = hasPrometheusPlugin(home);
    environment.put("GF_PLUGINS_PREINSTALL_DISABLED", Boolean.toString(complete));
    if (!complete) {
      environment.put("GF_PLUGINS_DISABLE_PLUGINS", NEEDLESS_PLUGINS);
    }
    // Disable all logins, because Grafana's administrator has a well-known default password. Also
    // enforce the domain against DNS rebinding: a web page that points its own host name at this
    // computer gets only a redirect.
    environment.put("GF_AUTH_BASIC_ENABLED", "false");
    environment.put("GF_AUTH_DISABLE_LOGIN_FORM", "true");
    environment.put("GF_SERVER_DOMAIN", "127.0.0.1");
    environment.put("GF_SERVER_ENFORCE_DOMAIN", "true");
    environment.putAll(
        Map.of(
            "GF_SERVER_HTTP_ADDR",
            "127.0.0.1",
            "GF_SERVER_HTTP_PORT",
            Integer.toString(port),
            "GF_PATHS_DATA",
            files.grafanaData().toString(),
            "GF_PATHS_PROVISIONING",
            files.provisioning().toString(),
            "GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH",
            files.dashboards().resolve("store.json").toString(),
            "GF_AUTH_ANONYMOUS_ENABLED",
            "true",
            "GF_ANALYTICS_REPORTING_ENABLED",
            "false",
            "GF_ANALYTICS_CHECK_FOR_UPDATES",
            "false",
            "GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES",
            "false"));
    return new MonitoringProcess.Command(words, environment);
  }

  /**
   * Returns whether this installation of Grafana includes the data source for Prometheus. From
   * Grafana 13.2 on, it is a separate plugin. Homebrew's package lacks the plugin, so Grafana must
   * then download it.
   */
  private static boolean hasPrometheusPlugin(Path home) {
    return Stream.of("public/app/plugins/datasource", "data/plugins-bundled")
        .anyMatch(plugins -> Files.exists(home.resolve(plugins).resolve("prometheus/plugin.json")));
  }

  /** Finds the directory with Grafana's own settings, which depends on the kind of package. */
  private static Path grafanaHome(Path program) throws IOException {
    Path directory = program.toRealPath().resolveSibling("..").normalize();
    return Stream.of(directory, directory.resolve("share/grafana"), Path.of("/usr/share/grafana"))
        .filter(home -> Files.exists(home.resolve("conf/defaults.ini")))
        .findFirst()
        .orElseThrow(() -> new IOException("no conf/defaults.ini was found for " + program));
  }

  /** Returns the programs that are running. */
  public List<MonitoringService> running() {
    List<MonitoringService> running = new ArrayList<>();
    prometheus
        .url()
        .ifPresent(url -> running.add(new MonitoringService(MonitoringData.PROMETHEUS, url, null)));
    grafana
        .url()
        .ifPresent(url -> running.add(new MonitoringService(MonitoringData.GRAFANA, url, null)));
    return running;
  }

  /**
   * Stops both programs.
   *
   * @return the names of the programs that were running
   */
  public List<String> stop(Deadline deadline) throws IOException, InterruptedException {
    List<String> stopped = new ArrayList<>();
    if (grafana.stop(deadline)) {
      stopped.add(MonitoringData.GRAFANA);
    }
    if (prometheus.stop(deadline)) {
      stopped.add(MonitoringData.PROMETHEUS);
    }
    return stopped;
  }
}
