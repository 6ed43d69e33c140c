package toystore.toyctl.cli.context;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.cluster.process.Distribution;

/** Gives a command access to the global options, the settings, the store and the output. */
public final class CommandContext {
  private final GlobalOptions options;
  private final CommandOutput output;
  private final Invocation invocation;
  private final CommandSettings settings;
  private final StoreClients clients;

  public CommandContext(GlobalOptions options, Invocation invocation) {
    this.options = options;
    this.output = new CommandOutput(options, invocation.out(), invocation.err());
    this.invocation = invocation;
    this.settings = new CommandSettings(options, output);
    this.clients = new StoreClients(options, invocation, output, settings);
  }

  public Invocation invocation() {
    return invocation;
  }

  public CommandSettings settings() {
    return settings;
  }

  public StoreClients clients() {
    return clients;
  }

  public CommandOutput output() {
    return output;
  }

  public Path dataDirectory() {
    return options.data;
  }

  public Duration timeout() {
    return options.timeout;
  }

  /** The settings file that the user gave with {@code --config}, or null if the user gave none. */
  public @Nullable Path configFile() {
    return options.config;
  }

  public Distribution distribution() {
    return invocation.distribution().get();
  }

  /**
   * Returns the object through which a command can end early and cleanly when the user presses
   * Ctrl-C.
   */
  public Interruption interruption() {
    return invocation.interruption();
  }
}
