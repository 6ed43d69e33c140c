package toystore.tests.system.rescues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.tests.support.ports.TestPorts;
import toystore.tests.support.s3.S3Server;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;
import toystore.toyctl.cluster.datadir.RunFiles;

/** One updater beside a store of three hosts with certificates, which are loopback addresses. */
@LongSuite.Backups
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class UpdaterOutagesTest {
  @TempDir private Path temp = Path.of("");
  private ToyctlProcess toyctl = new ToyctlProcess();

  private ToyctlProcess.Outcome run(String line) {
    return toyctl.run(ToyctlInTest.withTimeToStart(line.split(" ", -1))).succeeded();
  }

  private void sellAndAwaitTheCopy() {
    run("buy Tux 1");
    long soldMs = System.currentTimeMillis();
    await("the copy")
        .atMost(Duration.ofMinutes(3))
        .until(() -> LostServerTest.reportedMs(temp.resolve("data")) > soldMs);
  }

  @Test
  @DisplayName(
      "The continuous backup outlasts a silent host or bucket, new certificates and an archive")
  void outlasts() throws Exception {
    Path log = temp.resolve("follower.log");
    String settings = temp.resolve("store.yaml").toString();
    try (S3Server s3 = new S3Server(temp.resolve("s3"))) {
      Map<String, String> access =
          Files.readAllLines(s3.credentials()).stream()
              .map(line -> line.split("=", 2))
              .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
      toyctl =
          new ToyctlProcess(
              access,
              "--data=" + temp.resolve("data"),
              "--port-base=" + TestPorts.storeBase(),
              "--timeout=30");
      run(
          "config init "
              + settings
              + " --hosts=127.0.0.1,127.0.0.2,127.0.0.3 --engine=ratis --restock=never");
      Files.writeString(
          Path.of(settings), "\njvm: {one-process: true}\n", StandardOpenOption.APPEND);
      run("certs init --config " + settings);
      Process updater = null;
      try {
        run("up --skip-cache --config " + settings);
        run("product add Tux --price=1 --quantity=100");
        updater = toyctl.start(log, "backup", "follow", "--dir=" + S3Server.BUCKET);
        sellAndAwaitTheCopy();
        assertThat(toyctl.run("status").out())
            .containsPattern("the copy in s3://backups is \\d+ s behind");

        long third = new RunFiles(temp.resolve("data")).process("order-3").orElseThrow().pid();
        TestStore.signal(third, "STOP");
        try {
          sellAndAwaitTheCopy();
        } finally {
          TestStore.signal(third, "CONT");
        }

        TestStore.signal(s3.pid(), "STOP");
        run("buy Tux 1");
        run("buy Tux 1");
        assertThat(toyctl.run("archive", "create", "--keep=1", "--timeout=10").err())
            .contains("has only 2 orders");
        TestStore.signal(s3.pid(), "CONT");
        sellAndAwaitTheCopy();
        run("archive create --keep=1");

        run("certs renew");
        run("down");
        run("up --skip-cache");
        sellAndAwaitTheCopy();
        String beforeRefund = Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
        run("order cancel 5 1 --restock");
        updater.destroyForcibly().waitFor();
        long killedMs = System.currentTimeMillis();
        updater = toyctl.start(log, "backup", "follow", "--every=1h", "--dir=" + S3Server.BUCKET);
        await().until(() -> LostServerTest.reportedMs(temp.resolve("data")) > killedMs);
        // Only the last round, at the signal, can copy this sale.
        run("buy Tux 1");
        updater.destroy();
        assertThat(updater.waitFor()).isEqualTo(143);

        run("down --wipe --yes");
        assertThat(run("backup list -o json --dir " + S3Server.BUCKET).json()).hasSize(1);
        assertThat(run("backup check --dir " + S3Server.BUCKET).out())
            .contains("a store with 7 orders");
        assertThat(run("backup restore --dir " + S3Server.BUCKET + " --at " + beforeRefund).err())
            .containsPattern("drops 1 sale for ([0-9.]+) and 1 refund for \\1");
      } finally {
        if (updater != null) {
          updater.destroyForcibly();
          System.out.print(Files.readString(log));
        }
        toyctl.run("down");
      }
    }
  }
}
