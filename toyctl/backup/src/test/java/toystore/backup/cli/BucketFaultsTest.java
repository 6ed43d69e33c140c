package toystore.backup.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.backup.BackupDirectory;
import toystore.backup.targets.FakeBucket;
import toystore.internal.stored.journal.JournalEntry;
import toystore.toyctl.cli.CliHarness;

/** Backups in a bucket that behaves as those of real providers can. */
@Tag("slow")
class BucketFaultsTest extends FakeBackupSource {
  @AutoClose private final FakeBucket bucket = new FakeBucket(null);
  private String variable = "";

  BucketFaultsTest() throws IOException {}

  private CliHarness.Result inBucket(String... arguments) throws IOException {
    return cli.run(
        Stream.of(
                List.of("backup"),
                List.of(arguments),
                List.of(
                    "--dir=" + FakeBucket.ADDRESS,
                    "--credentials=" + bucket.credentials(directory, variable),
                    "--temp-dir=" + directory))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  private String created(String... options) throws IOException {
    place(1, "a");
    CliHarness.Result result =
        inBucket(
                Stream.concat(Stream.of("create", "-o", "json"), Stream.of(options))
                    .toArray(String[]::new))
            .succeeded();
    return result.json().get("name").asString();
  }

  private BackupDirectory open() throws IOException {
    return BackupDirectory.at(
        FakeBucket.ADDRESS, bucket.credentials(directory, variable), directory, warnings::add);
  }

  private String newest() throws Exception {
    try (BackupDirectory place = open()) {
      return BackupDirectory.name(place.find(null));
    }
  }

  private boolean add(int content) throws Exception {
    try (BackupDirectory place = open()) {
      return place
          .target()
          .add(place.path(), place.path().resolve("piece"), out -> out.write(content));
    }
  }

  private void freeze(String keys) {
    bucket.fault =
        request -> request.is("GET", keys) && request.refuse(403, "InvalidObjectState", "");
  }

  @Test
  @DisplayName("Each upload that was stored counts without its answer, but not another writer's")
  void lostAnswers() throws Exception {
    Set<String> lost = ConcurrentHashMap.newKeySet();
    bucket.fault = request -> request.is("PUT", ".*") && lost.add(request.key) && request.store();
    assertThat(created()).isEqualTo(newest());

    bucket.fault = request -> request.is("PUT", ".*") && request.store();
    assertThat(add(1)).isTrue();

    bucket.fault = _ -> false;
    assertThat(add(2)).isFalse();
  }

  @Test
  @DisplayName("A backup with unconfirmed rows never appears without the file that says so")
  void unconfirmedWithoutMark() throws Exception {
    append(new JournalEntry.Begun());
    lacking.putAll(Map.of("order-1", 0, "order-2", 0));
    applied = 0;
    bucket.fault =
        request -> request.is("PUT", ".*/unconfirmed.*") && request.refuse(403, "AccessDenied", "");

    assertThat(inBucket("create").err()).contains("unconfirmed");
    try (BackupDirectory place = open()) {
      assertThat(place.all()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {".*", "orders.*"})
  @DisplayName("An old backup that is wholly or partly in cold storage blocks no other")
  void coldBackup(String files) throws Exception {
    String old = created();
    freeze(old + "/" + files);

    assertThat(created("--keep-for=1ms")).isEqualTo(newest());
    assertThat(inBucket("restore", old).err()).contains(old, "cold storage");
  }

  @Test
  @DisplayName("A restore does not pass over the newest backup because it is in cold storage")
  void coldNewest() throws Exception {
    var _ = created();
    freeze(created() + "/.*");

    assertThat(inBucket("restore").err()).contains("cold storage", "it may be the newest");
  }

  @Test
  @DisplayName("An error has the server's own reason and the name of the object")
  void serversReason() throws Exception {
    bucket.fault =
        request ->
            request.is("PUT", ".*csv") && request.refuse(403, "AccessDenied", "Cap exceeded.");

    assertThat(inBucket("create").err())
        .contains("403 AccessDenied", "Cap exceeded", "/product-changes.csv")
        .doesNotContain("check the credentials");
  }

  @ParameterizedTest
  @ValueSource(strings = {"README.txt", "products.csv", "settings.yaml", "manifest.json"})
  @DisplayName("A copy of a bucket with a failed upload has the same backups as the bucket")
  void copyAfterFailedUpload(String failing) throws Exception {
    String good = created();
    bucket.fault = request -> request.is("PUT", ".*/" + failing) && request.refuse(403, "No", "");
    assertThat(inBucket("create").exitCode()).isNotZero();
    for (Map.Entry<String, byte[]> object : bucket.objects.entrySet()) {
      Path file = backups().resolve(object.getKey());
      Files.createDirectories(requireNonNull(file.getParent()));
      Files.write(file, object.getValue());
    }

    BackupDirectory copy = new BackupDirectory(backups(), warnings::add);
    assertThat(BackupDirectory.name(copy.find(null))).isEqualTo(good);
    assertThat(create().directory()).isEqualTo(copy.find(null).directory());
    assertThat(copy.all()).hasSize(2);
    assertThat(warnings).noneMatch(warning -> warning.contains("cannot be read"));
  }

  @Test
  @DisplayName("What an earlier copy took from an unfinished backup does not hide the finished one")
  void repeatedCopy() throws Exception {
    Path onDisk = create().directory();
    Files.createFile(Path.of(onDisk + ".incomplete"));
    assertThat(new BackupDirectory(backups(), warnings::add).all()).hasSize(1);
    assertThat(backup("create", "--keep-for=1ms", "--keep-at-least=1").exitCode()).isZero();
    assertThat(backups()).isDirectoryNotContaining("glob:**" + onDisk.getFileName() + "*");

    String name = created();
    bucket.objects.put(name + ".incomplete/products.csv", new byte[0]);
    assertThat(newest()).isEqualTo(name);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("A server that refuses or ignores conditional writes needs the single writer")
  void singleWriter(boolean refuses) throws Exception {
    bucket.fault =
        request -> {
          if (request.isConditional() && !refuses) {
            var _ = request.store();
            request.exchange.sendResponseHeaders(200, -1);
            return true;
          }
          return (request.isConditional() || (request.is("POST", "") && !refuses))
              && request.refuse(refuses ? 501 : 400, "NotImplemented", "");
        };
    assertThat(inBucket("create").err()).contains("conditional", "BUCKET_SINGLE_WRITER=true");
    assertThat(bucket.objects).isEmpty();
    variable = "BUCKET_SINGLE_WRITER=yes";
    assertThat(inBucket("create").err()).contains("true or false");

    variable = "BUCKET_SINGLE_WRITER=true";
    var _ = created();
    String kept = created("--keep-for=1ms", "--keep-at-least=1");

    assertThat(bucket.objects.keySet()).isNotEmpty().allMatch(key -> key.startsWith(kept + "/"));
    assertThat(List.of(add(1), add(2))).containsExactly(true, false);
  }
}
