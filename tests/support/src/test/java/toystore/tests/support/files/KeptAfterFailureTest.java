package toystore.tests.support.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class KeptAfterFailureTest {
  @TempDir private static Path root = Path.of("");

  private static void closeStore(String name) throws IOException {
    Files.createDirectories(root.resolve(name).resolve("logs"));
    KeptAfterFailure.delete(root.resolve(name));
  }

  /** Maven does not run static nested classes by itself. */
  static class Failing {
    @Test
    @DisplayName("Passes")
    void passes() throws IOException {
      closeStore("passed");
    }

    @Test
    @DisplayName("Fails after it has closed its store")
    void fails() throws IOException {
      closeStore("failed");
      throw new AssertionError("on purpose");
    }

    @AfterAll
    static void close() throws IOException {
      closeStore("of a class with a failure");
    }
  }

  static class Passing {
    @Test
    @DisplayName("Passes")
    void passes() {}

    @AfterAll
    static void close() throws IOException {
      closeStore("of a class that passed");
    }
  }

  @Test
  @DisplayName("Only the stores of a failed test and of its class stay")
  void onlyFailuresStay() {
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(Failing.class), selectClass(Passing.class))
                .build(),
            new KeptAfterFailure());

    assertThat(root.toFile().list())
        .containsExactlyInAnyOrder("failed", "of a class with a failure");
  }
}
