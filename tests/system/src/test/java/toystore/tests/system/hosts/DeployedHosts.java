package toystore.tests.system.hosts;

import static toystore.tests.system.hosts.TestHosts.name;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import toystore.tests.support.ports.TestPorts;
import toystore.tests.system.SourceTree;
import toystore.tests.system.TestStore;
import toystore.toyctl.cluster.datadir.RunFiles;

/** Five hosts with the numbers 1 to 5, which the clients of this process can reach. */
public sealed interface DeployedHosts extends AutoCloseable {
  String address(int host);

  /** The directory with the settings and the certificates, which is the same on all hosts. */
  Path directory();

  /** The present version of {@code toyctl}. */
  Path program();

  int portBase();

  /** The options with which a command concerns only the nodes of this host. */
  List<String> options(int host);

  /** The same for {@code up}. */
  List<String> upOptions(int host);

  /** The beginning of a command line that runs on this host. */
  List<String> entry(int host);

  /** Unpacks a tar file of host 1 in the root directory of another host. */
  void unpack(Path archive, int host) throws IOException;

  /** Makes a host drop all traffic without an answer, or ends this. */
  void setSilent(int host, boolean silent) throws IOException;

  @Override
  void close() throws IOException;

  /** Hosts with networks and files of their own. This process must have {@link OwnNetwork}. */
  record Namespaces(TestHosts hosts, Path temp) implements DeployedHosts {
    /** Installs the programs on the first host. */
    static Namespaces create(Path temp) throws IOException {
      Namespaces created = new Namespaces(new TestHosts(temp), temp);
      created.hosts.admitThisProcess();
      created.shell(
          1,
          "mkdir /srv/toystore; cp -a '%s'/{bin,config,toyctl/target/dist/*} /srv/toystore"
              .formatted(SourceTree.HOME));
      return created;
    }

    private void shell(int host, String script) {
      var _ = hosts.run(name(host), script, Path.of("/dev/null"));
    }

    @Override
    public String address(int host) {
      return "10.0.0." + host;
    }

    @Override
    public Path directory() {
      return Path.of("/srv/toystore");
    }

    @Override
    public Path program() {
      return directory().resolve("bin/toyctl");
    }

    @Override
    public int portBase() {
      return 12_500;
    }

    @Override
    public List<String> options(int host) {
      return List.of("--data=" + directory().resolve("data"));
    }

    @Override
    public List<String> upOptions(int host) {
      return List.of();
    }

    @Override
    public List<String> entry(int host) {
      return hosts.entry(name(host));
    }

    @Override
    public void unpack(Path archive, int host) throws IOException {
      var _ = hosts.run(name(host), "tar -x -C /", archive);
      Files.delete(archive);
    }

    @Override
    public void setSilent(int host, boolean silent) {
      hosts.setSilent(name(host), silent);
    }

    @Override
    public void close() throws IOException {
      for (int host = 1; host <= 5; host++) {
        shell(host, "cp -r /srv/toystore/data/logs '" + temp.resolve("logs-" + host) + "' || :");
      }
      hosts.close();
    }
  }

  /** Loopback addresses that share all files but the data. A silent host has paused processes. */
  record Loopback(Path directory, int portBase) implements DeployedHosts {
    Loopback(Path directory) {
      this(directory, TestPorts.storeBase());
    }

    @Override
    public String address(int host) {
      return "127.0.0." + host;
    }

    @Override
    public Path program() {
      return SourceTree.HOME.resolve("bin/toyctl");
    }

    Path data(int host) {
      return directory.resolve("data-" + host);
    }

    @Override
    public List<String> options(int host) {
      return List.of("--data=" + data(host));
    }

    @Override
    public List<String> upOptions(int host) {
      return List.of("--host=" + address(host));
    }

    @Override
    public List<String> entry(int host) {
      return List.of();
    }

    @Override
    public void unpack(Path archive, int host) throws IOException {
      Files.delete(archive);
    }

    private Stream<ProcessHandle> processes(int host) throws IOException {
      RunFiles runs = new RunFiles(data(host));
      return runs.nodes().stream().flatMap(node -> runs.process(node).stream());
    }

    @Override
    public void setSilent(int host, boolean silent) throws IOException {
      processes(host).forEach(node -> TestStore.signal(node.pid(), silent ? "STOP" : "CONT"));
    }

    void kill(int host) throws IOException {
      for (ProcessHandle node : processes(host).toList()) {
        node.destroyForcibly();
        var _ = node.onExit().join();
      }
    }

    @Override
    public void close() throws IOException {
      for (int host = 1; host <= 5; host++) {
        kill(host);
      }
    }
  }
}
