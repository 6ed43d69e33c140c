package toystore.replica.engine;

import java.util.ServiceLoader;
import toystore.db.log.LogEngine;
import toystore.settings.ReplicationSettings.Engine;

/**
 * Provides the engines of replicated logs. toyctl adds the libraries of the Ratis engine to the
 * class path of a node only if the node needs them. No class may therefore refer to that engine
 * directly, and it is loaded through {@link ServiceLoader}.
 *
 * @param builtin the built-in engine
 */
public record LogEngines(LogEngine builtin) {
  public LogEngine get(Engine engine) {
    return switch (engine) {
      case BUILTIN -> builtin;
      case RATIS ->
          ServiceLoader.load(LogEngine.class)
              .findFirst()
              .orElseThrow(() ->
                  new IllegalStateException(
                      "the libraries of the engine ratis, which are in dist/ratis, are not on"
                          + " the class path"));
    };
  }
}
