package toystore.replica;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.files.DurableFiles;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.NodeReply;
import toystore.settings.StoreConfig;

/** The monitors of four replicas, with real files and without a network. */
class FileLossMonitorTest {
  private static final StoreConfig CONFIG = StoreConfig.load(null);

  @TempDir private Path data = Path.of("");
  private final Map<String, FileLossMonitor> running = new HashMap<>();
  private final Map<String, ReplicaFiles> files = new HashMap<>();
  private final List<String> left = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    for (String name : List.of("catalog", "order-1", "order-2", "order-3")) {
      Path raft = Files.createDirectories(data.resolve(name).resolve("raft"));
      ReplicaFiles own =
          new ReplicaFiles(Files.createFile(raft.resolveSibling("h2")), raft, () -> true);
      files.put(name, own);
      running.put(
          name,
          new FileLossMonitor(
              CONFIG.node(name), () -> CONFIG, own::missing, this::call, left::add));
    }
  }

  private CompletableFuture<NodeReply> call(String url, byte @Nullable [] body, Duration timeout) {
    try {
      for (String name : running.keySet()) {
        if (body != null && url.equals(CONFIG.url(CONFIG.node(name)) + "/lost-files")) {
          var answer = of(name).answer(MessageCodec.fromCbor(body, FileLossMonitor.Notice.class));
          return CompletableFuture.completedFuture(
              new NodeReply(200, MessageCodec.toCbor(answer), null));
        }
      }
      throw new IOException("no node at " + url);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private FileLossMonitor of(String name) {
    return requireNonNull(running.get(name));
  }

  @Test
  @DisplayName("A replica without files leaves an intact majority, which refuses nothing")
  void oneReplicaLeaves() throws Exception {
    DurableFiles.deleteTree(data.resolve("order-1"));

    assertThat(of("order-1").check()).isFalse();

    assertThat(left).containsExactly("order-1 has lost its files");
    assertThat(of("order-3").loss()).isNull();
    assertThat(of("catalog").loss()).isNull();
  }

  @Test
  @DisplayName("A replica that a majority needs stays, and both groups refuse changes")
  void neededReplicaStopsTheOthers() throws Exception {
    running.remove("order-1");
    Files.delete(data.resolve("order-2/raft"));

    assertThat(of("order-2").check()).isTrue();

    assertThat(running.values())
        .allMatch(monitor -> "order-2 has lost its Raft log".equals(monitor.loss()));
  }

  @Test
  @DisplayName("A replica stays if another one has lost its files and not noticed that yet")
  void peersLookAtTheirFiles() throws Exception {
    DurableFiles.deleteTree(data.resolve("order-1"));
    DurableFiles.deleteTree(data.resolve("order-2"));

    assertThat(of("order-1").check()).isTrue();
  }

  @Test
  @DisplayName("A replica goes on when its own file is back, but not with a copy of it")
  void copyIsAnotherFile() throws Exception {
    Path file = data.resolve("catalog/h2");
    Path aside = Files.move(file, data.resolve("aside"));
    Files.copy(aside, file);

    assertThat(of("catalog").check()).isTrue();
    assertThat(of("catalog").loss()).isEqualTo("catalog has lost its H2 file");

    Files.move(aside, file, StandardCopyOption.REPLACE_EXISTING);
    assertThat(of("catalog").check()).isTrue();
    assertThat(of("catalog").loss()).isNull();
  }

  @Test
  @DisplayName("Only a copy in the place of the log is quarantined")
  void copiedLogIsQuarantined() throws IOException {
    ReplicaFiles own = requireNonNull(files.get("order-1"));
    Path raft = data.resolve("order-1/raft");
    own.quarantineCopiedLog();

    Files.copy(Files.move(raft, data.resolve("aside")), raft);
    own.quarantineCopiedLog();

    assertThat(raft).doesNotExist();
  }
}
