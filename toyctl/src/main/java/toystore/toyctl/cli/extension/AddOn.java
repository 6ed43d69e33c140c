package toystore.toyctl.cli.extension;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import toystore.internal.time.Deadline;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.ColumnsOption;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.usage.ListedCommand;
import toystore.toyctl.cluster.status.MonitoringService;

/**
 * The commands and hooks that an optional module adds to {@code toyctl}. The module registers its
 * implementation in {@code META-INF/services}. Every run of {@code toyctl} instantiates that class,
 * so the class must do no work until one of its methods is called.
 */
public interface AddOn {
  /**
   * Returns the add-ons on the class path. A distribution contains the add-ons sell, backup, deploy
   * and lab.
   */
  static List<AddOn> installed() {
    return ServiceLoader.load(AddOn.class).stream().map(ServiceLoader.Provider::get).toList();
  }

  List<ListedCommand> commands();

  /**
   * Returns the subcommands that this add-on contributes to a command that several modules share,
   * such as {@code order}.
   */
  default List<Class<?>> subcommands(String command) {
    return List.of();
  }

  /**
   * Checks the file with the initial products for {@code toyctl up} or {@code toyctl run}, and
   * converts it to the CSV text that the catalog reads. Returns empty if this add-on does not read
   * product files.
   *
   * @param isNewStore whether the store is being created. If false, the store will ignore the file,
   *     so the add-on skips the checks that suit only a new store. They could fail wrongly, for
   *     example because the store already has products with the names in the file
   */
  default Optional<String> firstProducts(
      CommandContext context, Path file, ColumnsOption columns, boolean isNewStore) {
    return Optional.empty();
  }

  /** Runs before {@code up} or {@code start} starts all nodes of this host. */
  default void beforeUp(CommandContext context) {}

  /**
   * Runs after {@code up} or {@code start} has started all nodes of this host and has waited for
   * them to become ready.
   */
  default void afterUp(CommandContext context) throws InterruptedException {}

  /**
   * Runs at the end of every {@code up} or {@code start} that has called {@link #beforeUp}, even if
   * the start failed.
   */
  default void endUp(CommandContext context) {}

  /**
   * Starts the monitoring programs (Prometheus and Grafana) during {@code up}.
   *
   * @param isRequested whether the user gave {@code --monitoring}. If false, the method starts only
   *     the programs that a user has started earlier and has not stopped
   */
  default List<MonitoringService> startMonitoring(
      CommandContext context, StoreConfig config, boolean isRequested) throws InterruptedException {
    return List.of();
  }

  /** Returns the state of the monitoring programs, which {@code toyctl status} shows. */
  default List<MonitoringService> runningMonitoring(CommandContext context) {
    return List.of();
  }

  /**
   * Stops the monitoring programs during {@code down}, and returns the names of the stopped
   * programs.
   */
  default List<String> stopMonitoring(CommandContext context, Deadline deadline)
      throws IOException, InterruptedException {
    return List.of();
  }

  default Optional<TrainingLoad> trainingLoad() {
    return Optional.empty();
  }
}
