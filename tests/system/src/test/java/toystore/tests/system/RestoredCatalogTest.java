package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces the catalog with an older copy or a backup (P3). */
@Tag("long")
class RestoredCatalogTest {
  @Test
  @DisplayName(
      "A catalog that is restored from an old copy or an old backup subtracts all newer orders from"
          + " its stock")
  void accountsForOrdersOfARestoredCatalog() throws IOException {
    try (TestStore store = TestStore.start()) {
      var _ = store.buy("Tux", 2);
      Path files = store.data().resolve("catalog");
      Path copy = store.data().resolveSibling("copy");
      store.toyctl().run("backup", "create").succeeded();
      store.toyctl().run("stop", "catalog").succeeded();
      copy(files, copy);
      store.startNode("catalog");
      for (int i = 0; i < 20; i++) {
        var _ = store.buy("Tux", 1);
        var _ = store.buy("Fox", 3);
      }
      long tux = store.quantities().getOrDefault("Tux", -1L);
      long fox = store.quantities().getOrDefault("Fox", -1L);

      store.kill("catalog");
      delete(files);
      copy(copy, files);
      store.startNode("catalog");
      long number = store.buy("Tux", 1);

      assertThat(number).isEqualTo(41);
      assertThat(store.quantities()).containsEntry("Tux", tux - 1).containsEntry("Fox", fox);
      store.assertExact();
      // After another restart, the catalog must not subtract the same orders again.
      store.kill("catalog");
      store.startNode("catalog");
      assertThat(store.buy("Tux", 1)).isEqualTo(42);
      assertThat(store.quantities()).containsEntry("Tux", tux - 2).containsEntry("Fox", fox);
      store.assertExact();

      store.kill("catalog");
      delete(files);
      store.toyctl().run("backup", "restore", "--catalog").succeeded();
      store.startNode("catalog");
      assertThat(store.buy("Tux", 1)).isEqualTo(43);
      assertThat(store.quantities()).containsEntry("Tux", tux - 3).containsEntry("Fox", fox);
      store.assertExact();
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : (Iterable<Path>) paths::iterator) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      List<Path> deepestFirst = paths.sorted(Comparator.reverseOrder()).toList();
      for (Path path : deepestFirst) {
        Files.delete(path);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
