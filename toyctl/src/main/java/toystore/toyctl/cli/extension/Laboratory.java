package toystore.toyctl.cli.extension;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.usage.ListedCommand;

/** What the module {@code lab} adds to {@code toyctl}, if its jar is on the class path. */
public interface Laboratory {
  static Optional<Laboratory> find() {
    return ServiceLoader.load(Laboratory.class).findFirst();
  }

  List<ListedCommand> commands(CommandContext context);

  TrainingLoad trainingLoad();
}
