package toystore.sell.cli.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.Order;
import toystore.protocol.api.Pool;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.SaleState;
import toystore.protocol.api.Seller;
import toystore.protocol.api.Ticket;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TicketText;

/** What the commands for tickets send to a fake front end, and print. */
class TicketCommandsTest {
  private static final String TIME = "2027-01-08T18:02:11.250Z";
  private static final Ticket UNUSED =
      new Ticket(
          "ABCDEFGHJKMNP111",
          41,
          1,
          "Family",
          Ticket.State.VALID,
          List.of(),
          null,
          null,
          null,
          null,
          null);
  private static final Ticket ADMITTED =
      new Ticket(
          "QRSTVWXYZ01231219",
          41,
          2,
          "Family",
          Ticket.State.VALID,
          List.of(new Ticket.Admission("Friday", TIME, "door-north")),
          4,
          null,
          null,
          null,
          null);
  private static final Pool FRIDAY =
      new Pool(
          "Friday",
          3,
          0,
          4,
          0,
          null,
          null,
          SaleState.OPEN,
          false,
          0,
          0,
          9,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null);

  @TempDir private Path directory = Path.of("");
  private final List<FakeServer.Request> sent = new CopyOnWriteArrayList<>();

  private CliHarness.Result run(String command, FakeServer.Handler store) throws IOException {
    sent.clear();
    CliHarness cli = CliHarness.onFreePorts(directory);
    try (FakeServer _ =
        new FakeServer(
            cli.portBase + 3,
            request -> {
              if (request.path().equals(ApiPaths.STATUS)) {
                return Reply.problem(404, "not found");
              }
              if (request.path().equals("/seller")) {
                return Reply.data(new Seller(null, "Asia/Tokyo"));
              }
              sent.add(request);
              return store.handle(request);
            })) {
      return cli.runWithoutPauses(command.split(" ", -1));
    }
  }

  private static Reply twoPages(FakeServer.Request request) {
    return request.query().contains("after=41-1")
        ? Reply.data(List.of(ADMITTED))
        : Reply.page(List.of(UNUSED), "41-1");
  }

  @Test
  @DisplayName("A list has all pages, with grouped codes for people and bare ones for programs")
  void listsAllPages() throws IOException {
    assertThat(run("ticket list 41", TicketCommandsTest::twoPages).out())
        .containsPattern("41 +1 +Family +ABCD-EFGH-JKMN-P111 +valid +- +-\n")
        .contains(
            "QRST-VWXY-Z012-3121-9",
            "Friday (" + TicketText.local(TIME, ZoneId.of("Asia/Tokyo")) + " by door-north)");
    assertThat(sent).extracting(FakeServer.Request::path).containsOnly("/orders/41/tickets");
    assertThat(run("ticket list 41 -o json", TicketCommandsTest::twoPages).json())
        .isEqualTo(Json.tree(Json.toJson(List.of(UNUSED, ADMITTED))));
    assertThat(run("ticket list 41 -o csv", TicketCommandsTest::twoPages).out()).hasLineCount(3);
    assertThat(run("ticket list --checkout c -q", TicketCommandsTest::twoPages).out().lines())
        .containsExactly(UNUSED.code(), ADMITTED.code());
    assertThat(sent).extracting(FakeServer.Request::path).containsOnly("/checkouts/c/tickets");
    assertThat(run("ticket list --checkout c -q", _ -> Reply.data(List.of())).out()).isEmpty();
  }

  @Test
  @DisplayName("A list sends its proof for each page, and explains codes that the store holds back")
  void listTakesProof() throws IOException {
    String proof = "0123456789abcdef";
    FakeServer.Handler store =
        request ->
            request.headers().containsKey("Order-Proof")
                ? twoPages(request)
                : Reply.data(List.of(UNUSED.withoutCode()));

    assertThat(run("ticket list 41 -q --proof " + proof, store).out().lines())
        .containsExactly(UNUSED.code(), ADMITTED.code());
    CliHarness.Result table = run("ticket list 41", store).exitedWith(ExitCode.OK);
    assertThat(table.out()).containsPattern("41 +1 +Family +- +valid");
    assertThat(table.err()).contains("a lost order may have had this number", "--proof");
    assertThat(run("ticket list 41 -q", store).exitedWith(ExitCode.USAGE).out()).isEmpty();
    assertThat(run("ticket list --checkout c --proof " + proof, store).exitCode())
        .isEqualTo(ExitCode.USAGE);
  }

  @Test
  @DisplayName("A list needs exactly one of an order and a checkout")
  void listNeedsOneOwner() throws IOException {
    for (String command : List.of("ticket list", "ticket list 41 --checkout c")) {
      assertThat(run(command, TicketCommandsTest::twoPages).exitCode()).isEqualTo(ExitCode.USAGE);
      assertThat(sent).isEmpty();
    }
  }

  @Test
  @DisplayName("An admission and its undo send the code, the door and the key")
  void admitsAndUndoes() throws IOException {
    CliHarness.Result in = run("ticket admit q-r --at Friday --key k", _ -> Reply.data(ADMITTED));

    assertThat(in.out()).isEqualTo("ticket 2 of order 41 (Family): admitted at Friday, 4 seats\n");
    assertThat(in.err()).isEmpty();
    assertThat(sent.getFirst().headers()).containsEntry(ApiPaths.IDEMPOTENCY_KEY, "k");
    assertThat(sent.getFirst().text())
        .contains("\"code\":\"q-r\"", "\"at\":\"Friday\"")
        .doesNotContain("undo");

    CliHarness.Result out = run("ticket admit q-r --at Friday --undo", _ -> Reply.data(UNUSED));

    assertThat(out.out()).contains("admission undone at Friday");
    assertThat(out.err()).isEmpty();
    assertThat(sent.getFirst().text()).contains("\"undo\":true");
  }

  @Test
  @DisplayName("A repeated key says so if its admission has been undone since")
  void repeatedKeyWarns() throws IOException {
    assertThat(run("ticket admit q --at Friday --key k", _ -> Reply.data(UNUSED)).err())
        .contains("the admission was undone since");
  }

  @Test
  @DisplayName("A refusal names the ticket and its admission, but not its code")
  void refusalSaysWhy() throws IOException {
    Reply copy =
        Reply.refused("already admitted", Refusal.of(Refusal.Reason.ALREADY_ADMITTED, ADMITTED));

    CliHarness.Result result =
        run("ticket admit " + ADMITTED.code() + " --at Friday", _ -> copy)
            .exitedWith(ExitCode.FAILED);

    assertThat(result.err())
        .contains("it is ticket 2 of order 41, admitted at Friday (", "by door-north")
        .contains("try: toyctl ticket list 41")
        .doesNotContain("QRST");
  }

  @Test
  @DisplayName("Without an answer, an admission is unknown, and the message has its key")
  void unansweredAdmissionNamesItsKey() throws IOException {
    CliHarness.Result result =
        run("ticket admit q --at Friday", _ -> Reply.problem(503, "no leader"))
            .exitedWith(ExitCode.TIMED_OUT);

    assertThat(sent.removeLast().path())
        .as("asks what the store lacks")
        .isEqualTo(ApiPaths.CLUSTER);
    assertThat(sent.stream().map(request -> request.headers().get(ApiPaths.IDEMPOTENCY_KEY)))
        .hasSizeGreaterThan(1)
        .allSatisfy(key -> assertThat(result.err()).contains("--key " + key));
  }

  @Test
  @DisplayName("get only reads, and replace prints the new code")
  void getsAndReplaces() throws IOException {
    assertThat(run("ticket get a-b", _ -> Reply.data(UNUSED)).out()).contains("ABCD-EFGH");
    assertThat(sent).extracting(r -> r.method() + " " + r.path()).containsOnly("GET /tickets/a-b");

    assertThat(run("ticket replace 41 1 -q", _ -> Reply.data(UNUSED)).out().lines())
        .containsExactly(UNUSED.code());
    assertThat(sent)
        .extracting(r -> r.method() + " " + r.path())
        .containsExactly("POST /orders/41/tickets/1/replace");
  }

  @Test
  @DisplayName("A write fetches no proof by itself, and shows the order if the store wants one")
  void proofIsNeverGuessed() throws IOException {
    FakeServer.Handler store =
        request ->
            request.method().equals("GET")
                ? Reply.data(
                    new Order(
                        41,
                        "Family",
                        2,
                        new Price(1),
                        TIME,
                        null,
                        "bob",
                        null,
                        0,
                        "0123456789abcdef",
                        null,
                        null,
                        null))
                : Reply.problem(request.headers().containsKey("Order-Proof") ? 500 : 428, "no");

    CliHarness.Result refused = run("ticket replace 41 1 --key k", store);
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains("2 Family", "to bob", "--proof", "order export --after 40");
    assertThat(sent).noneMatch(request -> request.headers().containsKey("Order-Proof"));

    assertThat(run("ticket replace 41 1 --key k --proof 0123456789abcdef", store).err())
        .contains("--key k --proof 0123456789abcdef");
    assertThat(sent).extracting(FakeServer.Request::method).containsOnly("POST");
  }

  @Test
  @DisplayName("The count of a mistyped door is an error, and that of an empty hall is zero")
  void countKnowsTheDoors() throws IOException {
    FakeServer.Handler store =
        request ->
            switch (request.path()) {
              case "/admissions" -> Reply.data(new AdmissionCount("Friday", 0, 0));
              case "/pools" -> Reply.data(List.of(FRIDAY));
              case "/pools/Friday" -> Reply.data(FRIDAY);
              default -> Reply.problem(404, "not found");
            };

    assertThat(run("ticket count --at Friday -o csv", store).out().lines())
        .containsExactly("at,tickets,places", "Friday,0,0");
    assertThat(run("ticket count --at Fridya", store).exitedWith(ExitCode.FAILED).err())
        .contains("did you mean Friday?");
  }
}
