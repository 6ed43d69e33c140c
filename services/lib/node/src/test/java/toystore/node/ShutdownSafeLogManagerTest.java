package toystore.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShutdownSafeLogManagerTest {
  @ParameterizedTest
  @CsvSource({
    "cache.LeaseRenewer, node.cache.LeaseRenewer, true",
    "call, runtime.call.PersistentConnection, true",
    "config, runtime.logs.OutputRotation, true",
    "frontend, rehearsal.RehearsalAgenda, true",
    "frontend.rehearsal, rehearsal.RehearsalAgenda, true",
    "frontend.stream, pages.stream.Poller, true",
    "node, replica.Replica, true",
    "node.admission, node.overload.SlowClientTimeout, true",
    "node.engine, replica.engine.LogMove, true",
    "node.replica.Replica, replica.Replica, true",
    "order, sales.order.feed.FeedGaps, true",
    "tls, db.log.tls.OwnerOnlyFile, true",
    "replica, replica.Replica, true",
    "node.replica.Replica, replica.DataFile, false",
    "frontend.stream, rehearsal.RehearsalAgenda, false"
  })
  @DisplayName("A level for a name of release 1.4.0 reaches the loggers that had this name")
  void earlierNames(String setting, String name, boolean reached) throws IOException {
    LogManager manager = new ShutdownSafeLogManager();
    String settings = "toystore.level=INFO\ntoystore." + setting + ".level=FINE";
    manager.readConfiguration(new ByteArrayInputStream(settings.getBytes(UTF_8)));
    Logger logger = new Logger("toystore." + name, null) {};

    assertThat(manager.addLogger(logger)).isTrue();

    assertThat(logger.isLoggable(Level.FINE)).isEqualTo(reached);
  }
}
