package toystore.frontend.product;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.frontend.FrontendFixtures;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.LeaderClient;

/** The route over a real connection, with a catalog leader that cannot read the third change. */
class ProductChangesRouteTest {

  @Test
  @DisplayName(
      "All changes take one path, and one that the catalog cannot read gets a 503 that says why")
  void changesTakeOnePath() throws Exception {
    List<String> made = new CopyOnWriteArrayList<>();
    LeaderClient catalog =
        FrontendFixtures.orderLeader(
            ProductChanges.class,
            (path, _) -> {
              if (made.size() == 2) {
                return FrontendFixtures.error(400, "not a valid ProductChanges message", null);
              }
              made.add(path);
              return FrontendFixtures.message(new ProductChanges.Changed(List.of()));
            });
    ProductChangesRoute route = new ProductChangesRoute(catalog, FrontendFixtures.patient().http());
    List<String> answers = new ArrayList<>();

    try (var server =
        new FrontendFixtures.Server(new NodeRoutes().post("/changes", route::change))) {
      for (String fields : List.of("'retire'", "'set','limit':1", "'set','uses':[]")) {
        String body = "{'user':'ada','changes':[{'name':'Tux','action':" + fields + "}]}";
        answers.add(server.post("/changes", body.replace('\'', '"')).body());
      }
      assertThat(server.post("/changes", " ".repeat(70_000)).body())
          .contains("\"code\":413", "send fewer changes");
    }

    assertThat(made).containsExactly("/pool-edits", "/pool-edits");
    assertThat(answers.subList(0, 2)).containsOnly("{\"data\":[]}");
    assertThat(answers.getLast()).contains("\"code\":503", "needs all replicas upgraded");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          400 | 'restock','quantity':1
          400 | 'adjust','quantity':-1,'reason':'torn'
          400 | 'retire'},{'name':'Tux','action':'add','price':1,'quantity':1
          200 | 'add','price':1,'quantity':1
          200 | 'count','quantity':1,'if_version':1,'reason':'counted'
          200 | 'price','price':1
          """)
  @DisplayName("Changes need a key if their repetition would move stock again")
  void stockNeedsAKey(int withoutKey, String fields) throws Exception {
    LeaderClient catalog =
        FrontendFixtures.orderLeader(
            ProductChanges.class,
            (_, _) -> FrontendFixtures.message(new ProductChanges.Changed(List.of())));
    var route = new ProductChangesRoute(catalog, FrontendFixtures.patient().http());
    String body =
        ("{'user':'ada','changes':[{'name':'Tux','action':" + fields + "}]}").replace('\'', '"');

    try (var server =
        new FrontendFixtures.Server(new NodeRoutes().post("/changes", route::change))) {
      assertThat(server.post("/changes", body).statusCode()).isEqualTo(withoutKey);
      assertThat(server.post("/changes", body, "Idempotency-Key", "k").statusCode()).isEqualTo(200);
    }
  }
}
