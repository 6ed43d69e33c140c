package toystore.frontend.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.http.ApiException;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.ProductChanges.Action;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Unlimited;

class ProductChangesBodyTest {
  private static final UUID ID = new UUID(1, 2);

  private static ProductChanges parse(String body) {
    return ProductChangesBody.parse(body.getBytes(UTF_8), ID, null);
  }

  @Test
  @DisplayName("Each action has its own fields")
  void validBodyIsParsed() {
    assertThat(
            parse(
                """
                {"user":" ada ","changes":[
                  {"action":"add","name":"Owl","price":12.5,"quantity":0},
                  {"action":"price","name":"Tux","price":17.99},
                  {"action":"restock","name":"Tux","quantity":3},
                  {"action":"retire","name":"Fox"}]}
                """))
        .isEqualTo(
            new ProductChanges(
                ID,
                "ada",
                List.of(
                    new ProductChanges.Change(Action.ADD, "Owl", 1250, 0),
                    new ProductChanges.Change(Action.PRICE, "Tux", 1799, 0),
                    new ProductChanges.Change(Action.RESTOCK, "Tux", 0, 3),
                    new ProductChanges.Change(Action.RETIRE, "Fox", 0, 0)),
                null));
  }

  @Test
  @DisplayName("A stock is unlimited by the word or by its number, and a restock never is")
  void unlimited() {
    String body =
        "{\"user\":\"ada\",\"changes\":[{\"action\":\"%s\",\"name\":\"Run\",\"quantity\":%s}]}";
    for (String quantity : List.of("\"unlimited\"", "1000000000000")) {
      assertThat(parse(body.formatted("add-pool", quantity)).changes().getFirst().quantity())
          .isEqualTo(Unlimited.UNITS);
      assertThatThrownBy(() -> parse(body.formatted("restock", quantity)))
          .hasMessageContaining("quantity");
    }
  }

  @Test
  @DisplayName("Only a count of what the same request has added needs no version")
  void countAfterAddNeedsNoVersion() {
    String body =
        """
        {"user":"ada","changes":[
          {"action":"%s","name":"Hall","quantity":1},{"action":"count","name":"%s","quantity":9}]}
        """;

    assertThat(parse(body.formatted("add-pool", "Hall")).changes().getLast())
        .isEqualTo(new ProductChanges.Change(Action.COUNT, "Hall", 0, 9));
    for (String other :
        List.of(body.formatted("add-pool", "Tent"), body.formatted("restock", "Hall"))) {
      assertThatExceptionOfType(ApiException.class)
          .isThrownBy(() -> parse(other))
          .withMessageContaining("if_version");
    }
  }

  @Test
  @DisplayName("A client that has identified itself cannot change products in another name")
  void identifiedClientIsTheUser() {
    for (String user : List.of("", "\"user\":\"ada\",")) {
      String body = "{" + user + "\"changes\":[{\"action\":\"retire\",\"name\":\"Fox\"}]}";
      assertThat(ProductChangesBody.parse(body.getBytes(UTF_8), ID, "eve").user()).isEqualTo("eve");
    }
  }

  @ParameterizedTest
  @DisplayName("An invalid change is refused with a message that says what is wrong")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"action":"sell","name":"Tux"}                               | action must be add
          {"action":"price","name":"Tux"}                              | price must be a number
          {"action":"price","name":"Tux","price":1.234}                | two decimal places
          {"action":"price","name":"Tux","price":1e-20}                | two decimal places
          {"action":"price","name":"Tux","price":1e-400}               | two decimal places
          {"action":"add","name":"Owl","price":-1e-400,"quantity":1}   | two decimal places
          {"action":"price","name":"Tux","price":-1}                   | price must be from 0
          {"action":"price","name":"Tux","price":1,"quantity":1}       | unknown field
          {"action":"restock","name":"Tux","quantity":0}               | from 1 to 1000000000
          {"action":"restock","name":"Tux","quantity":1.5}             | whole number
          {"action":"restock","name":"Tux","quantity":99999999999999999999} | whole number
          {"action":"retire","name":""}                                | name must have 1 to 64
          {"action":"retire"}                                          | name must be a string
          {"action":"add","name":"..","price":1,"quantity":1}          | must not be '..'
          7                                                            | action must be add
          """)
  void invalidChangeIsRefused(String change, String message) {
    assertThatExceptionOfType(ApiException.class)
        .isThrownBy(() -> parse("{\"user\":\"ada\",\"changes\":[" + change + "]}"))
        .matches(e -> e.status() == 400)
        .withMessageContaining(message);
  }

  @ParameterizedTest
  @DisplayName("A body without a user or without changes is refused")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"user":"ada","changes":[]}                                  | changes must be a list
          {"changes":[{"action":"retire","name":"Fox"}]}               | user must have
          {"user":"a\\u0000b","changes":[{"action":"retire","name":"F"}]} | control characters
          {"user":"ada","change":[]}                                   | unknown field
          [                                                            | not valid JSON
          []                                                           | must be a JSON object
          """)
  void invalidBodyIsRefused(String body, String message) {
    assertThatExceptionOfType(ApiException.class)
        .isThrownBy(() -> parse(body))
        .matches(e -> e.status() == 400)
        .withMessageContaining(message);
  }

  @Test
  @DisplayName("A change has a sale setup only if it sets pools, times or a queue")
  void termsAreParsed() {
    ProductChanges parsed =
        parse(
            """
            {"user":"ada","changes":[
              {"action":"add-pool","name":"Hall","quantity":5,"queue":true,"pace":60,
               "opens_at":"1970-01-01T01:00:02+01:00"},
              {"action":"set","name":"Tux","uses":[],"closes_at":"none"},
              {"action":"set","name":"Tux","limit":2,"uses":null}]}
            """);

    assertThat(parsed.changes())
        .extracting(ProductChanges.Change::terms)
        .containsExactly(
            new SetupChange(null, 2_000L, null, true, 60),
            new SetupChange(List.of(), null, SetupChange.NO_TIME, null, null),
            null);
  }

  @Test
  @DisplayName("A request can have 1,000 changes, each with all fields and eight pools")
  void largestRequestIsParsed() {
    List<String> uses =
        IntStream.range(0, 8).mapToObj(i -> "{'name':'p" + i + "','quantity':1}").toList();
    String change =
        "{'action':'add','name':'a','price':1,'quantity':1,'restock':'never','limit':1,'opens_at':'none','closes_at':'none','uses':"
            + uses
            + "}";
    String body = "{'user':'ada','changes':" + Collections.nCopies(1_000, change) + "}";

    assertThat(parse(body.replace('\'', '"')).changes()).hasSize(1_000);
  }
}
