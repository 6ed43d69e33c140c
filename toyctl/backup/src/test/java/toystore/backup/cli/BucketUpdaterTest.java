package toystore.backup.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.tests.support.ports.TestPorts;
import toystore.tests.support.s3.S3Server;
import toystore.toyctl.cli.CliHarness;

/** The same rules in a bucket of a real server, and what only a bucket can get wrong. */
@Tag("slow")
class BucketUpdaterTest extends BackupUpdaterTest {
  @AutoClose private static @Nullable S3Server server;

  private final String prefix = "shop/" + UUID.randomUUID();

  @BeforeAll
  static void startServer(@TempDir Path files) throws IOException {
    server = new S3Server(files);
  }

  @Override
  String address() {
    return S3Server.BUCKET + "/" + prefix;
  }

  @Override
  Path credentials() {
    return requireNonNull(server).credentials();
  }

  @Override
  byte[] load(String file) throws IOException {
    return requireNonNull(server).read(prefix + "/" + file);
  }

  @Override
  void store(String file, byte[] content) throws IOException {
    requireNonNull(server).write(prefix + "/" + file, content);
  }

  @Override
  void delete(String file) throws IOException {
    requireNonNull(server).delete(prefix + "/" + file);
  }

  @Override
  CliHarness.Result backup(String... arguments) {
    return backupIn(address(), credentials(), arguments);
  }

  private CliHarness.Result backupIn(String place, Path access, String... arguments) {
    return cli.run(
        Stream.of(
                List.of("backup"),
                List.of(arguments),
                List.of("--dir=" + place, "--credentials=" + access, "--temp-dir=" + directory))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  @Test
  @DisplayName("A wrong address or wrong credentials get a clear error, and change nothing")
  void wrongAccess() throws IOException {
    String right = Files.readString(credentials());
    for (List<String> wrong :
        List.of(
            List.of("s3://absent/x", right, "create the bucket"),
            List.of("s3:/backups", right, "such as s3://my-bucket/store"),
            List.of("s3://backups/../x", right, "such as s3://my-bucket/store"),
            List.of(address(), right.replace("the-secret", "no-secret"), "check the credentials"),
            List.of(address(), right.replace("AWS_SECRET", "#"), "set AWS_ACCESS_KEY_ID"),
            List.of(address(), right.replace("KEY=", "KEY "), "neither NAME=VALUE"),
            List.of(address(), right.replace("http://", ""), "must be an address"),
            List.of(
                address(),
                right.replaceFirst(":[0-9]+", ":" + TestPorts.next()),
                "nothing listens"))) {
      Path file = Files.writeString(directory.resolve("wrong"), wrong.get(1));
      for (String command : List.of("create", "follow", "list", "check", "restore")) {
        CliHarness.Result result = backupIn(wrong.getFirst(), file, command);
        assertThat(result.err()).as(command).contains(wrong.getLast()).doesNotContain("-secret");
        assertThat(result.exitCode()).isNotZero();
      }
    }
    Path readOnly =
        Files.writeString(directory.resolve("wrong"), right.replace("=store", "=reader"));
    assertThat(backupIn(address(), readOnly, "follow").err()).contains("403", "their rights");
    assertThat(directory.toFile().list()).containsExactly("wrong");
    assertThat(backup("list", "-o", "json").json()).isEmpty();
  }

  @Test
  @DisplayName("A backup whose upload has not ended is hidden, but one without a manifest is named")
  void incomplete() throws IOException {
    String name = backup("create", "-o", "json").json().get("name").asString();
    delete(name + "/manifest.json");
    assertThat(backup("restore").err()).contains(name + " cannot be read");

    store(name + ".incomplete", new byte[0]);
    assertThat(backup("restore").err())
        .contains(address() + " contains no backup")
        .doesNotContain("backup create");
  }

  @Test
  @DisplayName(
      "The credentials can be in the form of a shell's file, or in a profile of a shared file")
  void formsOfCredentials() throws IOException {
    Path shared =
        Files.writeString(
            directory.resolve("shared"),
            "[shop]\naws_access_key_id = store\naws_secret_access_key = the-secret\n[other]\naws_access_key_id = none\n");
    Path file =
        Files.writeString(
            directory.resolve("variables"),
            "\ufeffexport AWS_PROFILE='shop' # ours\r\nAWS_SHARED_CREDENTIALS_FILE="
                + shared
                + "\r\n"
                + Files.readAllLines(credentials()).getLast());

    assertThat(backupIn(address(), file, "list").err()).contains("has no backups");
  }
}
