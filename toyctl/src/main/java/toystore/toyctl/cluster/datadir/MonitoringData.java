package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import toystore.runtime.logs.RotatedLog;
import toystore.settings.LogFileSettings;

/** Where Prometheus and Grafana keep their files, below the data directory of the store. */
public final class MonitoringData {
  public static final String PROMETHEUS = "prometheus";
  public static final String GRAFANA = "grafana";

  /** The names of both programs, which are also the names of their run files and log files. */
  static final List<String> PROGRAMS = List.of(PROMETHEUS, GRAFANA);

  private MonitoringData() {}

  /** Rotates the log files of both programs if they have reached their size limit. */
  public static void rotateLogs(Path data, LogFileSettings settings) throws IOException {
    for (String program : PROGRAMS) {
      new RotatedLog(NodeLog.path(data, program)).rotateByCopy(settings);
    }
  }

  public static Path directory(Path data) {
    return data.resolve("monitoring");
  }
}
