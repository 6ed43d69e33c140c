package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.junit.ToyStoreExtension;
import toystore.protocol.api.Price;
import toystore.protocol.api.ProductChange;
import toystore.tests.support.files.FileTrees;

/** Tests of a shop, which {@link ToyStoreExtensionTest} runs in another JVM. */
final class ExtensionUsers {
  private ExtensionUsers() {}

  /** Runs the named classes in their order. */
  static void main(String[] classes) throws IOException {
    var listener = new SummaryGeneratingListener();
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .enableImplicitConfigurationParameters(false)
                .selectors(Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                .build(),
            listener);
    listener.getSummary().printFailuresTo(new PrintWriter(System.out, true, System.out.charset()));
    IO.println("passed: " + listener.getSummary().getTestsSucceededCount());
    IO.println("directories left: " + directories());
    System.exit(listener.getSummary().getTotalFailureCount() == 0 ? 0 : 1);
  }

  private static int directories() throws IOException {
    return FileTrees.children(Path.of(System.getProperty("java.io.tmpdir"))).size();
  }

  private static void addKite(ToyStore client) throws InterruptedException {
    assertThat(client.products()).isEmpty();
    client.change(ProductChange.add("Kite", Price.of("12.50"), 10));
  }

  static final class WithFaults {
    @RegisterExtension static final ToyStoreExtension STORE = ToyStoreExtension.shared();

    @Test
    @DisplayName("The store sells without its leaders, and refuses while it is unavailable")
    void faults() throws InterruptedException {
      addKite(STORE.client());
      String first = STORE.killOrderLeader();
      STORE.client().buy("Kite", 1);
      assertThat(STORE.killOrderLeader()).startsWith("order-").isNotEqualTo(first);
      STORE.client().buy("Kite", 1);

      STORE.makeUnavailable();
      try (ToyStore impatient = new ToyStore(List.of(STORE.url()), Duration.ofMillis(300))) {
        assertThatExceptionOfType(StoreException.class)
            .isThrownBy(impatient::products)
            .matches(StoreException::temporary);
      }
      STORE.makeAvailable();
      try (ToyStore client = STORE.client()) {
        client.buy("Kite", 1);
      }
      STORE.makeUnavailable();
    }
  }

  static final class AfterFaults {
    @RegisterExtension static final ToyStoreExtension STORE = ToyStoreExtension.shared();

    @Test
    @DisplayName("The next class finds the same store, and it is available")
    void sameStore() throws InterruptedException {
      assertThat(STORE.client().buy("Kite", 1).orderNumber()).isEqualTo(3);
    }
  }

  static final class WithFreshStores {
    @RegisterExtension static final ToyStoreExtension OF_CLASS = ToyStoreExtension.fresh();
    @RegisterExtension final ToyStoreExtension ofTest = ToyStoreExtension.fresh();

    @RepeatedTest(2)
    @DisplayName("Only the store of the class remembers the test before")
    void stores(RepetitionInfo run) throws Exception {
      addKite(ofTest.client());
      if (run.getCurrentRepetition() == 1) {
        addKite(OF_CLASS.client());
      }
      assertThat(OF_CLASS.client().products()).hasSize(1);
      assertThat(directories()).isEqualTo(2);
    }
  }

  static final class Endless {
    @RegisterExtension static final ToyStoreExtension STORE = ToyStoreExtension.shared();

    @Test
    @DisplayName("The test runs until its JVM is killed")
    void waits() throws InterruptedException {
      assertThat(STORE.client().products()).isEmpty();
      IO.println("the store runs");
      Thread.sleep(Duration.ofMinutes(5));
    }
  }
}
