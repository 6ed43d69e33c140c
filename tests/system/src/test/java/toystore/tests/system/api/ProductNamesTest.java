package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.http.ApiPaths;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;

/** Every product name that the catalog accepts works in the public API, the metrics and toyctl. */
@LongSuite.Browsers
class ProductNamesTest {
  private static final List<String> NAMES =
      List.of(
          "a/b",
          "/",
          "../../etc",
          "...",
          "<b>Tux</b>",
          "a?b=c",
          "#1",
          "100%",
          "%2F",
          "two  blanks",
          "👨\u200d👩\u200d👧",
          "می\u200cخواهم",
          "Ba\u0308r",
          "新しい",
          "a;b=c",
          "a+b",
          "a&b",
          "a,b",
          "\"quoted\"",
          "it's",
          "back\\slash\\n",
          "{x}",
          "$HOME",
          "-x",
          "~");

  private static String shown(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFC);
  }

  @Test
  @DisplayName("Products with any accepted name can be read, bought and listed")
  void anyAcceptedNameWorksEverywhere() {
    try (TestStore store =
        TestStore.startWithSettings("catalog: {replicas: 1}", NAMES.toArray(String[]::new))) {
      for (String name : NAMES) {
        TestStore.Answer product = store.product(name);
        assertThat(product.status()).as(name).isEqualTo(200);
        assertThat(product.json().at("/data/name").asString()).isEqualTo(shown(name));

        long order = store.buy(name, 1);
        assertThat(
                store.get(store.frontEnd() + "/orders/" + order).json().at("/data/name").asString())
            .isEqualTo(shown(name));
      }
      assertThat(store.quantities())
          .containsOnlyKeys(NAMES.stream().map(ProductNamesTest::shown).toList());

      // The URL of each further page contains the name of the last product of the previous page.
      List<String> paged = new ArrayList<>();
      String path = "/products?limit=1";
      while (true) {
        TestStore.Answer page = store.get(store.frontEnd() + path);
        if (page.json().get("data").isEmpty()) {
          break;
        }
        String last = page.json().at("/data/0/name").asString();
        paged.add(last);
        path = "/products?limit=1&after=" + ApiPaths.product(last).substring(10);
      }
      assertThat(paged)
          .containsExactlyElementsOf(NAMES.stream().map(ProductNamesTest::shown).toList());

      String metrics =
          store.get("http://127.0.0.1:" + (store.portBase() + 201) + "/metrics").body();
      for (String name : NAMES) {
        String label = shown(name).replace("\\", "\\\\").replace("\"", "\\\"");
        assertThat(metrics).contains("product=\"" + label + "\"");
      }
      for (String name : List.of("/", "-x", "two  blanks", "Ba\u0308r", "\"quoted\"")) {
        assertThat(
                store
                    .toyctl()
                    .succeeds("product", "get", "-o", "json", "--", name)
                    .json()
                    .get("name")
                    .asString())
            .isEqualTo(shown(name));
      }
      assertThat(store.toyctl().succeeds("product", "list").out())
          .contains(NAMES.stream().map(ProductNamesTest::shown).toList());
      assertThat(store.verify().succeeded().out()).contains("back\\\\slash");
    }
  }
}
