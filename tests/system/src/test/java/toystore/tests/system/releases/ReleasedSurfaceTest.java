package toystore.tests.system.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.protocol.codec.Json;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;

/** Compares the commands and routes with those of the releases; see {@link ReleaseFiles}. */
class ReleasedSurfaceTest {
  /** Commands that need no running store. TEMP stands for a temporary directory. */
  private static final String WITHOUT_NODES =
      """
      version
      doctor
      config show
      config init TEMP/hosts.yaml --hosts=127.0.0.1,127.0.0.2,127.0.0.3
      config init TEMP/store.yaml --one-server
      config validate TEMP/tls.yaml
      simulate --seed=1 --steps=20 --report=TEMP/simulation.html
      service install --user=root --directory=TEMP
      service uninstall --directory=TEMP
      status
      buy Tux 1
      buy Tux 0
      """;

  /** Commands that need no running store, but start keytool for each certificate. */
  private static final String WITH_CERTIFICATES =
      """
      certs init --config=TEMP/tls.yaml
      certs issue ada --role=operator --config=TEMP/tls.yaml
      certs renew ada --config=TEMP/tls.yaml
      token create shop --role=buy --config=TEMP/tls.yaml
      token replace shop --config=TEMP/tls.yaml
      token list --config=TEMP/tls.yaml
      token revoke shop --config=TEMP/tls.yaml
      """;

  /**
   * Commands that leave a healthy store with orders. ID stands for the newest checkout, and CODE
   * for the newest code of a ticket.
   */
  private static final String OPENING =
      """
      up
      buy Tux 1 --key=first
      buy Tux 2
      buy Nothing 1
      product add Owl --price=12.50 --quantity=20
      product price Owl 13.50
      product restock Owl 5
      product retire Owl
      product import TEMP/products.csv
      product add Seat --price=64 --quantity=500 --restock=never --limit=2
      product set Seat --limit=400
      product adjust Seat -1 --reason=torn
      product count Seat 5 --if-version=1
      buy Seat 1 --customer=ada
      checkout create Seat 401 --customer=ada
      checkout create Seat 1 --customer=ada --reference=cart-9
      checkout extend ID 900
      checkout get ID
      checkout list --state=reserved
      checkout release ID
      checkout confirm ID
      checkout create Seat 2 --customer=ada --reference=cart-9 --key=paid
      checkout confirm ID --if-expired=retry
      order cancel 1 1 --restock --reason=ill
      order cancel 1 9 --no-restock
      order cancel 1 1 --restock --proof=0000000000000000
      feed
      report
      product history --full
      order export --full
      product get Tux
      product list
      product export
      product history
      order get 0
      order list
      order list --replica=order-1
      order list --replica=all
      order export
      pool add Arena --quantity=1 --limit=2 --queue --opens-at=2999-01-08T09:00:00Z
      product add Pass --price=5 --quantity=9 --uses=Arena --closes-at=2999-02-01T19:00:00Z
      pool count Arena 1 --if-version=1000
      checkout create Pass 1 --customer=ada --wait
      checkout list --state=waiting --full
      pool set Arena --opens-at=none --pace=600
      checkout create Pass 1 --customer=bob --wait
      checkout confirm ID
      checkout release ID
      pool restock Arena 2
      pool adjust Arena -1 --reason=torn
      pool get Arena
      pool get Nothing
      pool list
      pool retire Arena
      pool add Yard --quantity=1
      pool retire Yard
      product export --with-reserved
      feed --full
      report --by=product --zone=Europe/Berlin
      pool add Gala --quantity=9
      product add Stalls --price=20 --quantity=9 --uses=Gala
      checkout create Stalls 3 --customer=eve
      checkout confirm ID
      ticket list --checkout=ID
      ticket replace 4 1
      ticket admit CODE --at=Gala
      ticket admit CODE --at=Gala --key=copy
      ticket get CODE
      ticket count --at=Gala
      ticket admit CODE --at=Gala --undo
      ticket list 4
      order cancel 4 0 --amount=2.50
      pool call-off Gala --refund=Stalls=5 --dry-run
      pool call-off Gala --cancel-others --yes
      order get 4 --cancellations
      pool add Ball --quantity=9 --group=Winter --starts-at=2999-02-01T19:00:00Z
      product add Dancer --price=20 --quantity=9 --uses=Ball --title=Adult
      checkout create Dancer 3 --confirm --paid-by=cash
      order exchange 5 Dancer 2 --units=1 --paid-by=card
      order cancel 5 1 --restock --paid-by=cash
      pool call-off Ball --fair-share --yes
      order payout 5 --paid-by=cash
      order payout 5 --paid-by=cash --key=again
      order payout 5
      order get 5 --cancellations
      ticket list 5
      pool get Ball
      product get Dancer
      order export --full
      report --bookings --zone=UTC
      takings
      feed --all
      rehearse --stop
      member list
      verify
      events
      logs frontend
      """;

  /** Commands that change nothing, and whose output depends on the moment. */
  private static final String OBSERVING =
      """
      status
      top
      order why 0
      order why 1
      order why 3
      pool draw Arena
      pool draw Arena --places
      """;

  /** Commands that copy the data, or wait for nodes. */
  private static final String MAINTENANCE =
      """
      leader transfer order-3
      backup create
      backup list
      backup compare
      backup compare --accept
      archive create --keep=1
      archive check
      stop frontend
      start frontend
      down
      engine convert --to=ratis --dry-run
      down --wipe --yes
      backup restore
      """;

  /**
   * The classes that commands print, below {@code toystore}. These commands take too long to run
   * here, or have fields and words that appear only after faults.
   */
  private static final String PRINTED_CLASSES =
      """
      backup check: backup.cli.BackupCommand$CheckCommand$Checked
      backup compare, for each row: backup.MoneyRows$Row
      backup restore: backup.cli.RestoreCommand$Restored
      bench: lab.load.BenchReport
      chaos: lab.chaos.ChaosReport
      check: lab.cli.CheckCommand$Checked
      config pack, for each host: deploy.cli.hosts.ConfigPackCommand$Packed
      demo: lab.cli.DemoCommand$Addresses
      demo broken: lab.missing.MissingPartReport
      demo crash: lab.chaos.CrashDemoReport
      demo recorded: lab.recorded.RecordedReport
      demo sale: lab.chaos.SaleReport
      evaluate: lab.evaluation.EvaluationReport
      grade: lab.grade.GradeReport$Data
      heal, restart, start: toyctl.cli.run.StartCommand$Nodes
      load: lab.load.LoadReport
      member add, member remove: deploy.cli.membership.MemberCommand$Members
      member add on another host: deploy.cli.membership.MemberCommand$RemoteReplica
      pool draw: sell.draw.DrawCheck$Report
      rehearse, for each front end: protocol.message.RehearsalState
      status: toyctl.cluster.status.StatusReport
      up: toyctl.cli.run.UpCommand$Up
      verify: toyctl.cluster.verify.VerifyReport
      """;

  @Test
  @DisplayName("Every released command, option and exit code exists")
  void commandsAreKept() throws IOException, IllegalAccessException {
    Set<String> facts = CommandSurface.facts();
    // The launcher implements this command itself.
    Pattern.compile("--\\w+")
        .matcher(new ToyctlProcess().run("build", "--help").succeeded().out())
        .results()
        .forEach(option -> facts.add("toyctl build " + option.group()));
    ReleaseFiles.assertKept("commands.txt", facts);
  }

  @Test
  @DisplayName("The reports of commands declare every released JSON field")
  void reportsAreKept() throws IOException, ClassNotFoundException {
    Set<String> facts = new TreeSet<>();
    for (String line : PRINTED_CLASSES.lines().toList()) {
      String[] parts = line.split(": ", 2);
      Class<?> printed = Class.forName("toystore." + parts[1]);
      JsonFacts.declaredFields(parts[0] + " $", Json.mapper().constructType(printed), facts);
    }
    ReleaseFiles.assertKept("json-declared.txt", facts);
  }

  @Test
  @DisplayName("Without a running store, commands have the released exit codes and JSON fields")
  void outputWithoutNodesIsKept() throws IOException {
    try (TestStore store = prepare()) {
      ReleaseFiles.assertKept("json-without-nodes.txt", run(store, WITHOUT_NODES));
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("The commands for certificates and tokens have the released exit codes and fields")
  @ResourceLock(ToyctlInTest.CERTIFICATE)
  void outputOfCertificatesIsKept() throws IOException {
    try (TestStore store = prepare()) {
      ReleaseFiles.assertKept("json-certificates.txt", run(store, WITH_CERTIFICATES));
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("A running store has the released routes, bodies, exit codes and JSON fields")
  void runningStoreIsKept() throws IOException {
    try (TestStore store = prepare()) {
      ReleaseFiles.assertKept("json-with-nodes.txt", run(store, OPENING));
      store.awaitHealthy();
      ReleaseFiles.assertKept("openapi.txt", HttpSurface.document(store));
      ReleaseFiles.awaitKept("json-state.txt", () -> run(store, OBSERVING));
      ReleaseFiles.awaitKept("responses.txt", () -> HttpSurface.responses(store));
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("Backups, archives, stops and starts have the released exit codes and JSON fields")
  void outputOfMaintenanceIsKept() throws IOException {
    try (TestStore store = prepare()) {
      var _ = run(store, OPENING);
      store.awaitHealthy();
      ReleaseFiles.assertKept("json-maintenance.txt", run(store, MAINTENANCE));
    }
  }

  /** A store that does not run yet, with the files that the commands name. */
  private static TestStore prepare() throws IOException {
    TestStore store = TestStore.prepare();
    Path temp = store.directory();
    Files.writeString(
        temp.resolve("tls.yaml"), "security: {certificates: '" + temp.resolve("tls") + "'}");
    Files.writeString(temp.resolve("products.csv"), "name,price,quantity\nYak,1,5\n");
    return store;
  }

  /** Runs commands with {@code -o json}. Describes their exit codes, output and errors. */
  private static Set<String> run(TestStore store, String commands) throws IOException {
    Set<String> facts = new TreeSet<>();
    String checkout = "";
    String code = "";
    for (String command : commands.lines().toList()) {
      ToyctlProcess.Outcome outcome =
          store
              .toyctl()
              .run(
                  Stream.of(
                          (command.replace("ID", checkout).replace("CODE", code) + " -o json")
                              .split(" "))
                      .map(word -> word.replace("TEMP", store.directory().toString()))
                      .toArray(String[]::new));
      if (command.startsWith("checkout create") && outcome.exitCode() == 0) {
        checkout = outcome.json().required("id").asText();
      } else if (command.startsWith("ticket replace")) {
        code = outcome.succeeded().json().required("code").asText();
      }
      // The exit code of doctor depends on the machine.
      if (!command.equals("doctor")) {
        facts.add(command + " exits with " + outcome.exitCode());
      }
      Stream<String> errors = outcome.err().lines().filter(line -> line.startsWith("{\"error\""));
      for (String line : Stream.concat(outcome.out().lines(), errors).toList()) {
        JsonFacts.fields(command.split(" --", 2)[0] + " $", Json.mapper().readTree(line), facts);
      }
    }
    return facts;
  }
}
