package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.tests.support.files.FileTrees;
import toystore.tests.system.SharedStore;
import toystore.tests.system.SourceTree;
import toystore.tests.system.TestStore;

/** Uses the Java client as a shop does: with its own jars only. */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
@Tag("slow")
public class JavaShopTest {
  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^ *```java\n(.*?)^ *```$");

  @TempDir private Path temp = Path.of("");

  @Test
  @DisplayName("Each Java example of the documents compiles as it stands")
  void examplesCompile() throws IOException {
    List<String> examples = new ArrayList<>();
    for (Path document : SourceTree.files(".md")) {
      examples.addAll(examples(document));
    }
    assertThat(examples).hasSizeGreaterThanOrEqualTo(3);
    for (String example : examples) {
      compile(example);
    }
  }

  @Test
  @DisplayName("The first example of the manual runs, and is that of the class ToyStore")
  void firstExampleRuns(TestStore store) throws Exception {
    String example = examples(SourceTree.HOME.resolve("docs/reference/java.md")).getFirst();
    String documentation =
        Files.readString(
            SourceTree.HOME.resolve(
                "services/lib/client/src/main/java/toystore/client/ToyStore.java"));
    assertThat(documentation.replaceAll("(?m)^ \\* ?", "")).contains(example);
    compile(example);

    assertThat(ClientPrograms.run(List.of(temp), "Shop", store.frontEnd()))
        .contains("Product[name=Tux, ")
        .contains("name=Tux, quantity=2,");
  }

  @Test
  @DisplayName("With the Jackson of Spring Boot 4.0.0, a shop sells, closes its clients and ends")
  void shopRuns(TestStore store) throws Exception {
    assertShopRuns(temp, store.frontEnd());
  }

  @Test
  @DisplayName("If jackson-annotations is too old, the client names the step before any request")
  void oldAnnotationsAreRefused() throws Exception {
    compile(
        """
        void main() {
          try (var _ = toystore.client.ToyStore.connect("http://127.0.0.1:1")) {
            IO.println("accepted");
          } catch (IllegalStateException e) {
            IO.println(e.getMessage());
          }
        }
        """);
    Path annotations = ClientPrograms.OLDEST_JACKSON.resolve("jackson-annotations-2.20.jar");

    assertThat(ClientPrograms.run(List.of(temp, annotations), "Shop"))
        .contains(
            "jackson-annotations "
                + JsonProperty.class.getPackage().getImplementationVersion()
                + " or later");
  }

  /** Runs {@link JavaShop} with these arguments, which a store can take only once. */
  public static void assertShopRuns(Path classes, String... arguments) throws Exception {
    String shop = JavaShop.class.getName();
    ClientPrograms.compile(Path.of("src/test/java", shop.replace('.', '/') + ".java"), classes);

    List<Path> first = new ArrayList<>(List.of(classes));
    first.addAll(FileTrees.children(ClientPrograms.OLDEST_JACKSON));
    assertThat(ClientPrograms.run(first, shop, arguments))
        .isEqualTo(
            """
            Jackson 3.0.2
            replayed: true
            followed: 2 true
            confirmed for 12.50
            409 out_of_stock
            refunded 12.50, remaining: 1
            feed: [order.placed, checkout.reserved, checkout.confirmed, order.placed, order.cancelled]
            after a silent host: Tux
            its connection is closed
            stream: HttpTimeoutException: no answer within 300 ms
            closed stream: IOException: the connection was lost
            after close: StoreException: /products?view=full: the HTTP client is closed
            members loaded: true
            """);
  }

  private static List<String> examples(Path document) throws IOException {
    return EXAMPLE
        .matcher(Files.readString(document))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  private void compile(String example) throws IOException {
    ClientPrograms.compile(Files.writeString(temp.resolve("Shop.java"), example), temp);
  }
}
