package toystore.tests.system.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import toystore.tests.system.SourceTree;
import toystore.tests.system.operating.DocumentedCommandsTest.Block;

/** Keeps the manual in step with the Spring Boot shop, which {@code .ci/check-spring} tests. */
@Tag("conventions")
class SpringExcerptsTest {
  private static final Path SHOP = SourceTree.HOME.resolve("clients/spring");

  @Test
  @DisplayName("Each block of the manual that names a Java file is an excerpt of the shop's file")
  void excerptsAreInTheShop() throws IOException {
    List<Path> sources = SourceTree.files().stream().filter(file -> file.startsWith(SHOP)).toList();

    assertThat(Block.of(SourceTree.HOME.resolve("docs/reference/java.md")))
        .filteredOn(block -> block.language().startsWith("java "))
        .isNotEmpty()
        .allSatisfy(block ->
            assertThat(sources)
                .filteredOn(file -> block.language().equals("java " + file.getFileName()))
                .singleElement()
                .satisfies(
                    file -> assertThat(Files.readString(file)).contains(block.text().indent(2))));
  }
}
