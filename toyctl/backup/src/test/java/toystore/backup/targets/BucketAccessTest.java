package toystore.backup.targets;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BucketAccessTest {
  @TempDir private Path directory = Path.of("");

  @Test
  @DisplayName("A file of credentials that is too large is refused with the limit")
  void refusesHugeCredentials() throws IOException {
    Path file = Files.writeString(directory.resolve("credentials"), "#\n".repeat(600_000));

    assertThatThrownBy(() -> new BucketAccess(Map.of(), file, new RefusedLogins()))
        .hasMessage(file + ": a file of credentials can have at most 1 MiB");
  }

  @Test
  @DisplayName("A bundle of certificates that is too large is refused with the limit")
  void refusesHugeBundle() throws IOException {
    Path bundle = Files.write(directory.resolve("ca.pem"), new byte[17 << 20]);
    BucketAccess access =
        new BucketAccess(
            Map.of(
                "AWS_ENDPOINT_URL", "https://127.0.0.1",
                "AWS_ACCESS_KEY_ID", "made-up",
                "AWS_SECRET_ACCESS_KEY", "made-up",
                "AWS_CA_BUNDLE", bundle.toString()),
            null,
            new RefusedLogins());

    assertThatThrownBy(access::client)
        .hasMessageContaining("a bundle of certificates can have at most 16 MiB");
  }
}
