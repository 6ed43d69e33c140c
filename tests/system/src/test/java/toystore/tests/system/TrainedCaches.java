package toystore.tests.system;

import java.util.stream.Stream;
import toystore.settings.ReplicationSettings.Engine;
import toystore.toyctl.cli.ToyctlMain;
import toystore.toyctl.cluster.process.Distribution;

/** Trains the start-up caches of both engines before a long suite, unless an earlier one has. */
final class TrainedCaches {
  private TrainedCaches() {}

  /** The build calls this after the short training, with the arguments of {@code toyctl train}. */
  public static void main(String[] arguments) {
    if (Stream.of(Engine.values()).anyMatch(Distribution.installed()::lacksAotCaches)) {
      ToyctlMain.main(arguments);
    }
  }
}
