package toystore.tests.system.conventions;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.toyctl.cluster.logs.StoreEvent;

/**
 * Checks the dependencies between the classes of the distribution. That the core uses no add-on,
 * and toyctl no web server, is checked in every build by the rules of the enforcer plugin.
 */
@Tag("conventions")
class ConventionsTest {
  private static final Path HOME = Path.of(System.getProperty("toyctl.home"));
  private static final List<String[]> SERVICES =
      List.of(
          packages("catalog"),
          packages("order sales.order"),
          packages("frontend sales.frontend pages rehearsal"));
  private static final DescribedPredicate<JavaClass> SERVICE =
      resideInAnyPackage(SERVICES.stream().flatMap(Stream::of).toArray(String[]::new))
          .and(DescribedPredicate.not(resideInAPackage("toystore.rehearsal.crowd..")));
  private static final DescribedPredicate<JavaClass> TOYCTL =
      resideInAnyPackage(packages("toyctl sell backup deploy lab"));
  private static final String LAB = "toystore.lab..";

  private static final DescribedPredicate<JavaClass> SIMULATION =
      resideInAPackage("toystore.lab.simulation..");

  private static JavaClasses store;

  @BeforeAll
  static void readTheDistribution() throws IOException {
    List<JarFile> jars = new ArrayList<>();
    try (Stream<Path> files = Files.list(HOME.resolve("toyctl/target/dist/lib"))) {
      for (Path file : files.toList()) {
        if (String.valueOf(file.getFileName()).matches("toy(store|ctl)-.*\\.jar")) {
          jars.add(new JarFile(file.toFile()));
        }
      }
      store = new ClassFileImporter().importJars(jars);
    } finally {
      for (JarFile jar : jars) {
        jar.close();
      }
    }
    assertThat(store.stream().filter(c -> c.getPackageName().startsWith("toystore")).count())
        .isGreaterThan(100);
  }

  /** The packages below {@code toystore} whose names are separated by spaces, and all in them. */
  private static String[] packages(String names) {
    return Stream.of(names.split(" "))
        .map(name -> "toystore." + name + "..")
        .toArray(String[]::new);
  }

  /**
   * The classes with these simple names, and their nested classes. Fails if a class does not exist,
   * for example because it was renamed.
   */
  private static DescribedPredicate<JavaClass> named(String... names) {
    for (String name : names) {
      assertThat(store.stream().map(JavaClass::getSimpleName)).as("all classes").contains(name);
    }
    return DescribedPredicate.describe(
        "classes named " + String.join(", ", names),
        type -> List.of(names).contains(topLevelName(type)));
  }

  private static String topLevelName(JavaClass type) {
    String name = type.getName().substring(type.getName().lastIndexOf('.') + 1);
    return name.split("\\$", 2)[0];
  }

  @Test
  @DisplayName("Services do not depend on each other")
  void servicesDoNotDependOnEachOther() {
    for (String[] service : SERVICES) {
      noClasses()
          .that()
          .resideInAnyPackage(service)
          .should()
          .dependOnClassesThat(SERVICE.and(DescribedPredicate.not(resideInAnyPackage(service))))
          .because("services exchange messages, so that each service can run on its own host")
          .check(store);
    }
  }

  @Test
  @DisplayName("Libraries depend neither on services nor on toyctl")
  void librariesDoNotDependOnServices() {
    noClasses()
        .that(DescribedPredicate.not(SERVICE.or(TOYCTL)))
        .should()
        .dependOnClassesThat(SERVICE.or(TOYCTL))
        .because("a library must be usable without the modules that use it")
        .check(store);
    noClasses()
        .that(SERVICE)
        .should()
        .dependOnClassesThat(TOYCTL)
        .because("nodes run without toyctl")
        .check(store);
  }

  @Test
  @DisplayName("The features of the front end meet only through interfaces, never at their routes")
  void frontEndFeaturesMeetThroughInterfaces() {
    String[] features =
        packages(
            "frontend.purchase frontend.product frontend.pool frontend.token pages.page"
                + " sales.frontend.checkout sales.frontend.feed sales.frontend.report"
                + " sales.frontend.ticket sales.frontend.calloff");
    for (String feature : features) {
      noClasses()
          .that()
          .resideInAnyPackage(features)
          .and()
          .resideOutsideOfPackage(feature)
          .should()
          .dependOnClassesThat(
              resideInAPackage(feature)
                  .and(DescribedPredicate.not(JavaClass.Predicates.INTERFACES)))
          .because("a feature must be able to change without the others")
          .check(store);
    }
    noClasses()
        .that()
        .resideInAnyPackage(
            packages("frontend.leader frontend.http sales.frontend.http pages.stream"))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(features)
        .because("what all features share knows none of them")
        .check(store);
  }

  @Test
  @DisplayName("Only the catalog and the front end use the cache protocol")
  void onlyItsTwoSidesUseTheCacheProtocol() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "toystore.node.cache..", "toystore.catalog..", "toystore.frontend..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("toystore.node.cache..")
        .because("the cache protocol has two sides: the catalog and the front end")
        .check(store);
    noClasses()
        .that()
        .resideInAPackage("toystore.node.cache..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("toystore.db..")
                .and(DescribedPredicate.not(resideInAnyPackage("toystore.db.log.threads"))))
        .because("products are cached in memory only")
        .check(store);
  }

  @Test
  @DisplayName("toystore.db.log depends on certificates and the JDK only")
  void logInterfacesDependOnTheJdkOnly() {
    noClasses()
        .that()
        .resideInAPackage("toystore.db.log..")
        .and()
        .resideOutsideOfPackage("toystore.db.log.tls..")
        .should()
        .dependOnClassesThat()
        .resideOutsideOfPackages(
            "toystore.db.log..",
            "java.lang..",
            "java.io..",
            "java.nio..",
            "java.time..",
            "java.util..",
            "org.jspecify..")
        .because(
            "the interfaces of the replicated log must not mention an engine, a database or SQL")
        .check(store);
  }

  @Test
  @DisplayName("toystore.db.raft depends on log interfaces, framing, certificates and the JDK only")
  void raftDependsOnLogAndFramingOnly() {
    noClasses()
        .that()
        .resideInAPackage("toystore.db.raft..")
        .should()
        .dependOnClassesThat()
        .resideOutsideOfPackages(
            "toystore.db.raft..",
            "toystore.db.log..",
            "java.lang..",
            "java.io..",
            "java.net..",
            "java.nio..",
            "java.time..",
            "java.util..",
            "javax.net.ssl..",
            "jdk.net..",
            "org.jspecify..")
        .because("an engine replicates bytes and does not know what they mean")
        .check(store);
  }

  @Test
  @DisplayName("toystore.db.raft.core uses no thread, clock, file, socket or random number")
  void raftCoreIsPure() {
    noClasses()
        .that()
        .resideInAPackage("toystore.db.raft.core..")
        .should()
        .dependOnClassesThat(
            resideInAPackage("toystore..")
                .and(
                    DescribedPredicate.not(
                        resideInAnyPackage("toystore.db.raft.core..", "toystore.db.log.."))))
        .orShould()
        .dependOnClassesThat()
        .resideInAnyPackage(packages("db.log.tls db.log.framing"))
        .orShould()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "java.net..",
            "java.nio.file..",
            "java.nio.channels..",
            "java.time..",
            "java.util.concurrent..")
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Thread.class)
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Random.class)
        .orShould()
        .dependOnClassesThat()
        .haveNameMatching("java\\.io\\.(File.*|RandomAccessFile)")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .because("simulations run the production code with simulated time")
        .check(store);
  }

  @Test
  @DisplayName("Only Main classes and the simulation depend on toystore.db.raft")
  void onlyMainClassesDependOnTheEngine() {
    noClasses()
        .that()
        .resideOutsideOfPackage("toystore.db.raft..")
        .and(DescribedPredicate.not(named("CatalogMain", "OrderMain").or(SIMULATION)))
        .should()
        .dependOnClassesThat(resideInAPackage("toystore.db.raft.."))
        .because(
            "the engine can be replaced if only the engine knows how an entry is stored or sent")
        .check(store);
    classes()
        .that()
        .haveSimpleName("CatalogMain")
        .or()
        .haveSimpleName("OrderMain")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("toystore.db.raft..")
        .because("the main class of a service chooses the engine")
        .check(store);
  }

  @Test
  @DisplayName("Only toyctl simulate depends on the simulation of Raft")
  void onlyOneCommandDependsOnTheSimulation() {
    assertThat(store.stream().filter(SIMULATION)).as("classes of the simulation").isNotEmpty();
    noClasses()
        .that(DescribedPredicate.not(SIMULATION))
        .and(DescribedPredicate.not(named("SimulateCommand")))
        .should()
        .dependOnClassesThat(SIMULATION)
        .because("nodes must not load the simulation, which contains deliberate mistakes")
        .check(store);
  }

  @Test
  @DisplayName("Only toystore.db.storage depends on H2")
  void onlyStorageDependsOnH2() {
    noClasses()
        .that()
        .resideOutsideOfPackage("toystore.db.storage..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.h2..")
        .because("only toystore.db.storage contains the rules for safe writes to H2")
        .check(store);
  }

  @Test
  @DisplayName("Routes, main classes and modules without a database do not use SQL")
  void onlyTablesAndStatesUseSql() {
    noClasses()
        .that()
        .haveSimpleNameEndingWith("Routes")
        .or()
        .haveSimpleNameEndingWith("Main")
        .or()
        .resideInAnyPackage(
            packages(
                "settings runtime protocol internal client productfile node frontend sales.frontend sales.message pages rehearsal"))
        .or(TOYCTL)
        .should()
        .dependOnClassesThat()
        .resideInAPackage("java.sql..")
        .because("only storage, tables and replicated states may use SQL")
        .check(store);
  }

  @Test
  @DisplayName(
      "The laboratory may depend on toyctl, and commands on libraries, but never the reverse")
  void toyctlHasOneDirection() {
    noClasses()
        .that()
        .resideOutsideOfPackage("toystore.*.cli..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("toystore.*.cli..")
        .because("a library does not depend on a command")
        .check(store);
    noClasses()
        .that()
        .resideOutsideOfPackage(LAB)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(LAB)
        .because("running a store does not need fault injection")
        .check(store);
    noClasses()
        .that(TOYCTL)
        .and(DescribedPredicate.not(SIMULATION))
        .should()
        .dependOnClassesThat(
            resideInAPackage("toystore..")
                .and(DescribedPredicate.not(TOYCTL))
                .and(
                    DescribedPredicate.not(
                        resideInAnyPackage(
                            packages(
                                "runtime settings productfile client protocol internal rehearsal.crowd"
                                    + " db.log.files db.log.patience db.log.tls")))))
        .orShould()
        .dependOnClassesThat()
        .resideInAnyPackage("io.helidon..", "io.micrometer..")
        .because("toyctl reaches nodes through their settings, messages and HTTP interfaces only")
        .check(store);
  }

  @ParameterizedTest
  @CsvSource({
    "db.log.files, db.log.files",
    "db.log.patience, db.log.patience",
    "db.log.threads, db.log.threads",
    "db.log.tls, db.log.tls db.log.files db.log.threads",
    "db.log.framing, db.log.framing",
    "protocol, protocol",
    "internal, internal protocol db.log.files db.log.framing db.log.threads db.log.tls",
    "settings, settings db.log.files protocol internal",
    "productfile, productfile settings db.log.files protocol internal",
    "client, client protocol",
    "runtime.authority, runtime.authority db.log.tls db.log.files",
    "runtime.heap, runtime.heap db.log.threads",
    "runtime.logs, runtime.logs settings db.log.threads",
    "runtime.notes, runtime.notes settings db.log.files protocol internal",
    "runtime.call, runtime.call internal settings db.log.patience protocol db.log.tls db.log.threads",
    "runtime.cluster, runtime internal settings db.log.patience protocol db.log.tls",
    "rehearsal.crowd, rehearsal.crowd runtime.call internal settings protocol db.log.tls"
  })
  @DisplayName("Packages that share a module with others depend only on the layers below them")
  void lowerLayersKeepTheirDirection(String layer, String allowed) {
    noClasses()
        .that()
        .resideInAPackage("toystore." + layer + "..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("toystore..", "io.helidon..", "io.micrometer..")
                .and(DescribedPredicate.not(resideInAnyPackage(packages(allowed)))))
        .because("toyctl and the Java client use these packages without loading a server")
        .check(store);
  }

  @Test
  @DisplayName("A stored record contains no message, and only the listed records of the API")
  void storedRecordsContainStoredOnes() {
    Set<JavaClass> stored = new HashSet<>();
    store.stream()
        .filter(named("OrderLogCommand", "CatalogCommand", "JournalRecord", "BackupManifest"))
        .filter(JavaClass::isTopLevelClass)
        .forEach(root -> addWithParts(root, stored));
    Stream<JavaClass> contained =
        stored.stream()
            .filter(resideInAnyPackage(packages("protocol internal.message internal.http")));

    assertThat(contained.map(ConventionsTest::topLevelName))
        .as("a change of these would change stored data")
        .containsOnly(
            "Basket", "CallOffState", "Checkout", "Draw", "PoolUse", "Refusal", "RestockPolicy");
  }

  /** Adds a type, the types of its fields, and the kinds of a sealed one. */
  private static void addWithParts(JavaClass type, Set<JavaClass> types) {
    if (type.getName().startsWith("toystore.") && types.add(type)) {
      type.getFields().stream()
          .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
          .flatMap(field -> field.getType().getAllInvolvedRawTypes().stream())
          .forEach(part -> addWithParts(part, types));
      type.getSubclasses().forEach(kind -> addWithParts(kind, types));
    }
  }

  @Test
  @DisplayName("In the order service, only the lists of parts depend on a feature")
  void orderFeaturesMeetInTheMainClass() {
    slices()
        .matching("toystore..order.(*)..")
        .should()
        .notDependOnEachOther()
        .ignoreDependency(
            DescribedPredicate.alwaysTrue(),
            resideInAnyPackage("toystore.order.log..", "toystore.order.journal.."))
        // A purchase gets its order id from the key of its client.
        .ignoreDependency(named("PurchaseRoutes"), named("ClientKeys"))
        // A waiting checkout is a checkout. Checkouts know the queues only as interfaces.
        .ignoreDependency(
            resideInAPackage("toystore.sales.order.queue.."),
            resideInAPackage("toystore.sales.order.checkout..")
                .and(
                    DescribedPredicate.not(
                        named("LeaderCheckoutRoutes", "CheckoutService", "CheckoutTables"))))
        // Exchanges, refunds and call-offs all ask the journal who has paid, and for which order.
        .ignoreDependency(
            DescribedPredicate.alwaysTrue(), named("Payments", "Refunds", "ProofCheck"))
        // A call-off refunds tickets by their rules.
        .ignoreDependency(
            resideInAPackage("toystore.sales.order.calloff.."),
            named("RefundRules", "OrderTickets", "TicketValues", "TicketIndex"))
        .because("features share the log and the journal, and meet through their interfaces")
        .check(store);
  }

  @ParameterizedTest
  @CsvSource({
    "catalog, toystore-order toystore-frontend toystore-sales toystore-pages conscrypt opentelemetry preact uplot",
    "order, toystore-catalog toystore-frontend toystore-productfile toystore-pages toystore-rehearsal conscrypt opentelemetry preact uplot",
    "frontend, toystore-catalog toystore-order toystore-productfile toystore-replica toystore-raft toystore-storage h2- HikariCP"
  })
  @DisplayName("A node's class path has neither toyctl, nor the laboratory, nor another service")
  void nodeHasOnlyWhatItNeeds(String service, String foreign) throws IOException {
    Path lib = HOME.resolve("toyctl/target/dist/lib");
    Set<String> libraries = new HashSet<>();
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, "toystore-" + service + "-*")) {
      addWithLibraries(jars.iterator().next(), libraries);
    }

    for (String unwanted :
        (foreign
                + " toyctl toystore-sell toystore-backup toystore-deploy toystore-lab picocli commons-compress")
            .split(" ", -1)) {
      assertThat(lib).isDirectoryContaining("glob:**/" + unwanted + "*");
      assertThat(libraries).noneMatch(name -> name.startsWith(unwanted));
    }
  }

  /** Follows the manifests of the store's jars, as a JVM does. Each listed jar must exist. */
  private static void addWithLibraries(Path file, Set<String> names) throws IOException {
    assertThat(file).exists();
    String name = String.valueOf(file.getFileName());
    if (names.add(name) && name.startsWith("toystore-")) {
      try (JarFile jar = new JarFile(file.toFile())) {
        String listed = jar.getManifest().getMainAttributes().getValue("Class-Path");
        for (String library : listed == null ? new String[0] : listed.split(" ", -1)) {
          addWithLibraries(file.resolveSibling(library), names);
        }
      }
    }
  }

  @Test
  @DisplayName("The classes whose messages are events exist")
  void classesOfEventsExist() {
    assertThat(store.stream().map(JavaClass::getName)).containsAll(StoreEvent.SOURCES);
  }

  @Test
  @DisplayName("Packages have no dependency cycles")
  void packagesHaveNoCycles() {
    slices()
        .matching("toystore.(**)")
        .should()
        .beFreeOfCycles()
        .because("packages in a cycle can only be understood and changed together")
        .check(store);
  }

  @Test
  @DisplayName("Applying a log entry uses no clock and no random number")
  void applyingAnEntryIsDeterministic() {
    noClasses()
        .that(
            named(
                "OrderLog",
                "OrderStateMachine",
                "OrderNumbering",
                "Tombstones",
                "CatalogState",
                "AppliedProducts",
                "AppliedHolds",
                "CatalogFile",
                "CatalogStateMachine",
                "CommandInventory",
                "CheckoutRules",
                "Journal",
                "JournalRows",
                "JournalWriter",
                "CheckoutFeature",
                "CheckoutIndex",
                "QueueFeature",
                "QueueRules",
                "WaitingRoom",
                "PoolQueue",
                "Setups",
                "SetupRules",
                "Demand",
                "TokenFeature",
                "CallOffFeature",
                "CallOffRules",
                "BasketRules",
                "HoldRules"))
        .should()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(UUID.class, "randomUUID")
        .orShould()
        .dependOnClassesThat()
        .resideInAPackage("java.time..")
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Random.class)
        .because("all replicas must reach the same state from the same log")
        .check(store);
  }

  @Test
  @DisplayName("The cache protocol gets the time only from a Ticker")
  void cacheDecisionsReadTimeFromATicker() {
    noClasses()
        .that(
            named(
                "CacheSessions",
                "GrantedSession",
                "CacheContents",
                "InvalidationRound",
                "PendingChange",
                "PublishedProducts",
                "ProductCache"))
        .should()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .because("CacheModel must be able to set the time that these classes read")
        .check(store);
  }

  @Test
  @DisplayName("No request has the JDK's timeout, which covers the body only since JDK 26")
  void requestsHaveTheirOwnTimeLimits() {
    noClasses()
        // Its only such request is a HEAD, whose answer has no body.
        .that(DescribedPredicate.not(named("ApiHttpClient")))
        .should()
        .callMethod(HttpRequest.Builder.class, "timeout", Duration.class)
        .check(store);
  }

  @Test
  @DisplayName("Only classes that catch Jackson's unchecked exceptions let it read")
  void jacksonReadsBehindCheckedExceptions() {
    var startsReading =
        DescribedPredicate.<JavaMethodCall>describe(
            "lets Jackson read",
            call ->
                call.getTargetOwner().getPackageName().startsWith("tools.jackson")
                    && call.getName()
                        .matches("read(Tree|Values?)|createParser|treeToValue|convertValue"));
    noClasses()
        .that(
            DescribedPredicate.not(
                named("Json", "MessageCodec", "BackupCsv", "ApiJson", "CsvTable", "Dialects")))
        .should()
        .callMethodWhere(startsReading)
        .because("a damaged file or a bad request must cause an IOException; see JacksonCalls")
        .check(store);
  }
}
