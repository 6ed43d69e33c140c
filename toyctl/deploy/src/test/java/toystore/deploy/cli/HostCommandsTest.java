package toystore.deploy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.Role;
import toystore.settings.SecuritySettings;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.ports.TestPorts;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cluster.doctor.SettingsChecks;

/** Tests the commands for a store on several hosts. */
class HostCommandsTest {
  private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

  @TempDir private Path directory = Path.of("");

  private CliHarness.Result init(String... arguments) {
    String[] all = new String[arguments.length + 3];
    all[0] = "config";
    all[1] = "init";
    all[2] = directory.resolve("store.yaml").toString();
    System.arraycopy(arguments, 0, all, 3, arguments.length);
    return CliHarness.plain(all);
  }

  @Test
  @DisplayName("config init writes the zone of this host")
  void initWritesTheZone() {
    init().succeeded();

    assertThat(directory.resolve("store.yaml")).content().contains("\nzone: ");
    assertThat(written().zoneId().getRules()).isEqualTo(ZoneId.systemDefault().getRules());
  }

  private StoreConfig written() {
    return StoreConfig.loadOnly(directory.resolve("store.yaml"));
  }

  @Test
  @DisplayName("config init gives each host an order replica, a catalog replica and a front end")
  void settingsForThreeHostsAreWritten() {
    assertThat(init("--hosts", "10.0.0.1,db.example,fd00::3").succeeded().err())
        .contains("try: ", "store.yaml certs init");
    StoreConfig config = written();
    for (String host : List.of("10.0.0.1", "db.example", "fd00::3")) {
      assertThat(config.nodes().stream().filter(node -> node.host().equals(host)).map(Node::role))
          .as("the nodes of %s", host)
          .containsExactlyInAnyOrder(Role.values());
    }
    assertThat(config.catalog().replicas()).isEqualTo(3);
    assertThat(config.replication().engine()).isEqualTo(Engine.RATIS);
    assertThat(config.security().certificateDirectory())
        .isEqualTo(directory.toAbsolutePath().resolve("certificates"));
  }

  @ParameterizedTest
  @DisplayName("config init --restock never turns restocking off, on one host and on several")
  @CsvSource({"--restock=never, 5, BUILTIN", "'--restock=never --hosts=a,b,c', 9, RATIS"})
  void restockingCanBeTurnedOff(String options, int nodes, Engine engine) {
    var _ = init(options.split(" ", -1)).succeeded();
    assertThat(written().catalog().restockTo()).isZero();
    assertThat(written().nodes()).hasSize(nodes);
    assertThat(written().cache().size()).isEqualTo(10_000);
    assertThat(written().logs().requests()).isFalse();
    assertThat(written().cache().lease().toMillis()).isEqualTo(nodes == 9 ? 300 : 1_000);
    assertThat(written().replication().engine()).isEqualTo(engine);
    assertThat(written().security().encrypted()).isEqualTo(options.contains("--hosts"));
  }

  @ParameterizedTest
  @DisplayName("config init --one-server writes one node of each kind for real sales")
  @CsvSource({"--one-server, 127.0.0.1", "--one-server --hosts=10.0.0.9, 10.0.0.9"})
  void settingsForOneServerAreWritten(String options, String host) {
    assertThat(init(options.split(" ", -1)).succeeded().err()).contains("store.yaml certs init");
    StoreConfig config = written();
    assertThat(config.nodes()).extracting(Node::role).containsExactlyInAnyOrder(Role.values());
    assertThat(config.nodes()).extracting(Node::host).containsOnly(host);
    assertThat(config.security().encrypted()).isTrue();
    assertThat(config.security().anonymous()).isEqualTo(SecuritySettings.Anonymous.NONE);
    assertThat(config.catalog().restockTo()).isZero();
    assertThat(config.replication().engine()).isEqualTo(Engine.BUILTIN);
    assertThat(config.cache().lease().toMillis()).isEqualTo(1_000);
    assertThat(config.jvm().oneProcess()).isTrue();
    assertThat(SettingsChecks.conflicts(config)).isEmpty();
  }

  @Test
  @DisplayName("config init and the service set up a socket for the user of a proxy")
  void socketForAProxyIsSetUp() throws IOException {
    assertThat(init("--proxy-user=daemon").err()).contains("needs --one-server or --hosts");
    assertThat(init("--one-server", "--proxy-user=a'b").err()).contains("not the name of a user");
    assertThat(directory).isEmptyDirectory();
    assertThat(init("--one-server", "--proxy-user=caddy-not-installed").err())
        .contains("has no user 'caddy-not-installed'");
    assertThat(written().security().proxySocket("frontend"))
        .isEqualTo(directory.resolve("proxy/frontend.sock"));

    Files.createDirectory(directory.resolve("certificates"));
    String[] options = {
      "--user=root",
      "--directory=" + directory,
      "--data=" + directory.resolve("data"),
      "--config=" + directory.resolve("store.yaml")
    };
    assertThat(service("install", options).err()).contains("keep the user caddy-not-installed");
    Path sockets = directory.resolve("proxy").toRealPath();
    assertThat(directory.resolve("toystore.service"))
        .content()
        .contains("\nReadWritePaths=" + sockets + "\n", sockets + " -ignore_readdir_race");
    assertThat(service("install", options).err()).doesNotContain("no longer");

    Files.createFile(sockets.resolve("notes.txt"));
    assertThat(service("install", options).err()).contains("has other files");
  }

  @ParameterizedTest
  @DisplayName("Settings that cannot give a proxy its socket say why")
  @CsvSource(
      delimiter = '|',
      value = {
        "proxy-sockets: /a | go together",
        "proxy-user: caddy | go together",
        "proxy-sockets: /a, proxy-user: 9x | not the name of a user",
        "proxy-sockets: /a, proxy-user: 999 | no effect without security.certificates",
        "proxy-sockets: a, proxy-user: caddy | not an absolute path",
        "proxy-sockets: /a, proxy-user: caddy | no effect without security.certificates",
        "proxy-sockets: /LONG, proxy-user: caddy, certificates: /c | choose a shorter directory"
      })
  void unsuitableSocketIsExplained(String security, String reason) throws IOException {
    Path file = directory.resolve("store.yaml");
    Files.writeString(file, "security: {" + security.replace("LONG", "a".repeat(90)) + "}");

    CliHarness.Result result = CliHarness.plain("config", "validate", file.toString());

    assertThat(result.err() + result.out()).contains(reason);
  }

  @Test
  @DisplayName("config init --one-server refuses several hosts")
  void oneServerHasOneHost() {
    assertThat(init("--one-server", "--hosts=a,b,c").exitedWith(2).err())
        .contains("--hosts names 3 hosts");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  @DisplayName("A store of config init begins without the toys")
  void storeBeginsEmpty() {
    assertThat(init("--restock", "sometimes").exitCode()).isEqualTo(2);
    assertThat(init("--hosts", ",").exitCode()).isEqualTo(2);
    assertThat(directory).isEmptyDirectory();

    var _ = init().succeeded();
    assertThat(written().catalog().toys()).isFalse();
  }

  @Test
  @DisplayName("config init never replaces a file")
  void existingFileIsKept() throws IOException {
    assertThat(init("--hosts", "a.example,b.example,c.example", "--engine", "builtin").exitCode())
        .isZero();
    assertThat(written().replication().engine()).isEqualTo(Engine.BUILTIN);
    byte[] first = Files.readAllBytes(directory.resolve("store.yaml"));

    assertThat(init("--hosts", "d.example").exitedWith(2).err())
        .contains("store.yaml: the file exists");
    assertThat(directory.resolve("store.yaml")).hasBinaryContent(first);
  }

  @ParameterizedTest
  @DisplayName("config init refuses unsuitable hosts with the reason, and writes no file")
  @CsvSource(
      delimiter = '|',
      value = {
        "10.0.0.1,10.0.0.2          | must be odd",
        "10.0.0.1,10.0.0.1,10.0.0.2 | listed twice",
        "10.0.0.1,a_b,10.0.0.3      | 'a_b'",
        "1.1.1.1,10.0.0.300,1.1.1.2 | '10.0.0.300'"
      })
  void unsuitableHostsAreRefused(String hosts, String reason) {
    assertThat(init("--hosts", hosts).exitedWith(2).err()).contains(reason);
    assertThat(directory.resolve("store.yaml")).doesNotExist();
  }

  @Test
  @Tag("slow")
  @DisplayName("up, start and stop concern only the nodes of the host")
  void commandsConcernOneHost() throws IOException {
    String portBase = Integer.toString(TestPorts.storeBase());
    Path settings = directory.resolve("store.yaml");
    init("--hosts", String.join(",", HOSTS), "--engine", "builtin");
    Files.writeString(settings, Files.readString(settings).replaceAll("(?s)\nsecurity:.*", ""));
    try {
      for (int i = 0; i < HOSTS.size(); i++) {
        // The command start waits for the leaders, which are on the last host.
        String up = i == HOSTS.size() - 1 ? "start" : "up";
        onHost(i, portBase, up, "--host", HOSTS.get(i)).succeeded();
        assertThat(directory.resolve("data" + i + "/run"))
            .isDirectoryContaining("glob:**/order-" + (i + 1) + ".json")
            .isDirectoryNotContaining("glob:**/order-" + ((i + 1) % 3 + 1) + ".json");
      }
      assertThat(onHost(1, portBase, "status", "-o", "json").json().findValuesAsString("state"))
          .contains("ready")
          .doesNotContain("stopped", "unreachable");

      assertThat(onHost(1, portBase, "stop", "--host", HOSTS.get(1)).out())
          .contains("stopped catalog-2, order-2, frontend-2");
      assertThat(onHost(1, portBase, "up", "--host", "10.9.9.9").err())
          .contains("10.9.9.9: the store has no node on this host", HOSTS.get(1));
    } finally {
      for (int i = 0; i < HOSTS.size(); i++) {
        assertThat(onHost(i, portBase, "down").exitCode()).isZero();
      }
    }
  }

  /** Runs a command with the data directory of a host. All hosts are addresses of this computer. */
  private CliHarness.Result onHost(int host, String portBase, String... command) {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(
        List.of(
            "--config",
            directory.resolve("store.yaml").toString(),
            "--data",
            directory.resolve("data" + host).toString(),
            "--port-base",
            portBase));
    return CliHarness.plain(all.toArray(String[]::new));
  }

  @Test
  @DisplayName("service install writes a unit file that systemd accepts, and uninstall deletes it")
  void systemdAcceptsTheUnit() throws Exception {
    Path units = Files.createDirectories(directory.resolve("units"));
    Path data = Files.createDirectory(directory.resolve("a \"data\" 100% $directory"));
    String inUnit = data.toRealPath().toString().replace("%", "%%").replace("\"", "\\\"");
    Path link = Files.createSymbolicLink(directory.resolve("link"), data);
    String[] options = {"--directory", units.toString(), "--data", link.toString()};
    Path unit = units.resolve("toystore.service");

    assertThat(service("install", options, "--user", "nobody-at-all").exitedWith(2).err())
        .contains("try: useradd --system --user-group nobody-at-all");
    service("install", options, "--user", "daemon").succeeded();
    assertThat(unit)
        .content()
        .contains("User=daemon", "/usr/bin/find \"" + inUnit.replace("$", "$$"))
        .contains("\nReadWritePaths=\"" + inUnit + "\"\n");

    assertThat(service("install", options, "--user=daemon").err()).doesNotContain("no longer");
    String[] copy = {
      "--directory", units.toString(), "--data", directory.resolve("copy").toString()
    };
    assertThat(service("install", copy, "--user=daemon").err())
        .contains("no longer starts", inUnit);
    assertThat(service("uninstall", options).err()).contains("no longer starts", "copy");
    assertThat(service("install", options, "--user=daemon").exitCode()).isZero();

    assertThat(units.toFile().list()).containsExactly("toystore.service");
    assertSystemdAccepts(units);

    Path enabled = Files.createDirectories(units.resolve("multi-user.target.wants"));
    Files.createSymbolicLink(enabled.resolve("toystore.service"), unit);
    assertThat(service("uninstall", options).err()).contains("systemctl disable --now toystore");
    Files.delete(enabled.resolve("toystore.service"));
    assertThat(service("uninstall", options).exitCode()).isZero();
    assertThat(unit).doesNotExist();
  }

  private static void assertSystemdAccepts(Path units) throws Exception {
    Path verifier = Path.of("/usr/bin/systemd-analyze");
    if (!Files.isExecutable(verifier)) {
      return;
    }
    List<String> command = new ArrayList<>(List.of(verifier.toString(), "verify", "--man=no"));
    for (Path unit : FileTrees.children(units)) {
      // The distribution of this test has no bin/toyctl.
      Files.writeString(
          unit, Files.readString(unit).replaceAll("=(\"[^\"]*|\\S*)/bin/toyctl\"?", "=/bin/true"));
      command.add(unit.toString());
    }
    Process verify = new ProcessBuilder(command).redirectErrorStream(true).start();
    assertThat(new String(verify.getInputStream().readAllBytes(), UTF_8)).isEmpty();
    assertThat(verify.waitFor()).isZero();
  }

  @Test
  @DisplayName("The service has timers for backups and renewals, which a new installation keeps")
  void serviceHasTimers() throws Exception {
    init("--one-server");
    Path key =
        Files.createFile(
            Files.createDirectory(directory.resolve("certificates")).resolve("ca-key.pem"));
    Path units = Files.createDirectory(directory.resolve("units"));
    Path data = Files.createDirectory(directory.resolve("data"));
    Path backups = directory.toRealPath().resolve("my \"backups\" 100% $a");
    String[] options = {
      "--directory=" + units, "--data=" + data, "--config=" + directory.resolve("store.yaml")
    };
    assertThat(service("install", options, "--user=root", "--backups=" + backups).err())
        .contains("is not a directory");
    assertThat(service("install", options, "--user=root", "--backups=" + data).err())
        .contains("is in the data directory");
    assertThat(units).isEmptyDirectory();

    Files.createDirectory(backups);
    assertThat(service("install", options, "--user=root", "--backups=" + backups).err())
        .contains("is on the disk of the store");
    assertThat(units.resolve("toystore.service"))
        .content()
        .contains(
            "\nWants=network-online.target toystore-backup.timer toystore-check.timer toystore-renew.timer toystore-follow.service\n")
        .containsPattern("\nRequiresMountsFor=.*/data .*/certificates .*/store.yaml")
        .doesNotContain("100%");
    assertThat(units.resolve("toystore-check.service")).content().contains("backup check --dir \"");
    for (String name : List.of("backup", "check", "renew")) {
      assertThat(units.resolve("toystore-" + name + ".service"))
          .content()
          .containsPattern("\nTimeoutStartSec=[1-9]")
          .as("a job that systemd starts again is not listed as failed")
          .doesNotContain("\nRestart=");
    }
    String job = Files.readString(units.resolve("toystore-backup.service"));
    assertThat(job)
        .contains("backup create --keep-for 30d --dir \"", "100%% $$a\" --temp-dir /var/tmp\n");
    assertThat(units.resolve("toystore-follow.service"))
        .content()
        .contains(
            "backup follow --keep-for 30d --dir \"",
            "\nRestart=always\n",
            "\nPartOf=toystore.service\n");
    assertSystemdAccepts(units);

    Files.delete(key);
    assertThat(service("install", options, "--user=root").out()).contains(backups + " every day");
    assertThat(units.resolve("toystore-backup.service")).hasContent(job);
    assertThat(units).isDirectoryNotContaining("glob:**/toystore-renew.*");

    assertThat(service("uninstall", options).exitCode()).isZero();
    assertThat(units).isEmptyDirectory();
  }

  @Test
  @DisplayName("The jobs require their share, also after an installation while it is not mounted")
  void jobsRequireTheirShare() throws IOException {
    assumeTrue(Files.isDirectory(Path.of("/proc/sys")), "this system has no /proc");
    String[] options = {
      "--directory=" + directory, "--data=" + directory.resolve("data"), "--user=root"
    };
    Path job = directory.resolve("toystore-backup.service");
    // Nothing is written there, and every Linux has this mount point.
    assertThat(service("install", options, "--backups=/proc/self").exitCode()).isZero();
    assertThat(job).content().contains("\nExecStartPre=/bin/mountpoint /proc\n");

    Files.writeString(job, Files.readString(job).replace("/proc", "/absent"));
    assertThat(service("install", options).exitCode()).isZero();
    for (Path unit : List.of(job, directory.resolve("toystore-check.service"))) {
      assertThat(unit).content().contains("\nExecStartPre=/bin/mountpoint /absent\n");
    }
  }

  @Test
  @DisplayName("service install names what a strict umask keeps from the user of the service")
  void closedPathsAreNamed() throws IOException {
    Path closed = Files.createDirectory(directory.toRealPath().resolve("closed"));
    Path settings = Files.writeString(closed.resolveSibling("store.yaml"), "");
    Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwxr-x---"));
    Files.setPosixFilePermissions(settings, PosixFilePermissions.fromString("rw-r-----"));
    String[] options = {
      "--directory=" + directory, "--data=" + closed.resolve("data"), "--config=" + settings
    };

    assertThat(service("install", options, "--user=daemon").err().lines().findFirst().orElseThrow())
        .contains("the user daemon", closed + " ", settings.toString())
        .doesNotContain(closed.resolve("data").toString());
    assertThat(service("install", options, "--user=root").err()).doesNotContain("the user");

    Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx--x--x"));
    Files.setPosixFilePermissions(settings, PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(service("install", options, "--user=daemon").err())
        .doesNotContain(closed + " ", settings.toString());
  }

  private static CliHarness.Result service(String command, String[] options, String... more) {
    return CliHarness.plain(
        Stream.of(new String[] {"service", command}, options, more)
            .flatMap(Stream::of)
            .toArray(String[]::new));
  }
}
