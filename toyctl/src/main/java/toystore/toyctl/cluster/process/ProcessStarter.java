package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Starts processes that continue to run when this process and its terminal end. */
@FunctionalInterface
public interface ProcessStarter {
  /**
   * Starts a process that appends its output to a log file.
   *
   * @param environment changes the environment variables that the new process inherits from the
   *     current process
   */
  Process start(List<String> command, Path log, Consumer<Map<String, String>> environment)
      throws IOException;
}
