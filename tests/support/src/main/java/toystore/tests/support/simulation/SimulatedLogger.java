package toystore.tests.support.simulation;

import java.text.MessageFormat;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Sends the log messages of simulated classes to {@link Simulation#journal()}, the simulation's
 * text record of a run.
 */
final class SimulatedLogger implements System.Logger {
  private final String name;

  SimulatedLogger(String name) {
    this.name = name;
  }

  @Override
  public String getName() {
    return name;
  }

  @Override
  public boolean isLoggable(Level level) {
    return true;
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
    Simulation.current().log(() -> message + (thrown == null ? "" : ": " + thrown));
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String format, @Nullable Object... parameters) {
    Simulation.current().log(() -> MessageFormat.format(format, parameters));
  }
}
