package toystore.db.ratis;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.PeerRole;
import toystore.runtime.authority.CertificateAuthority;
import toystore.tests.support.conformance.TestGroup;
import toystore.tests.support.memory.SmallHeap;
import toystore.tests.support.suites.LongSuite;

class RatisTransportTest {
  @Test
  @LongSuite.Faults
  @DisplayName("Members encrypt their connections although no native library can be loaded")
  void encryptionNeedsNoNativeLibrary(@TempDir Path directory) throws Exception {
    SmallHeap.run(128, WithoutNativeLibraries.class, directory);
  }

  /** Needs its own JVM, because Netty loads its libraries only once. */
  static final class WithoutNativeLibraries {
    public static void main(String[] arguments) throws Exception {
      Path directory = Path.of(arguments[0]);
      System.setProperty(
          "org.apache.ratis.thirdparty.io.netty.native.workdir",
          Files.createFile(directory.resolve("not-a-directory")).toString());
      CertificateFiles files = new CertificateFiles(directory.resolve("certificates"));
      CertificateAuthority authority = new CertificateAuthority(files, "toy-store");
      authority.create();
      for (String member : List.of("member-1", "member-2")) {
        authority.issue(PeerRole.ORDER, member, List.of("127.0.0.1"), Duration.ofDays(30));
      }
      try (TestGroup group =
          TestGroup.of(new RatisLogEngine(), directory, 2).withCertificates(files).startAll()) {
        group.submit(1);
        group.awaitAllHave(List.of(1L));
      }
      System.exit(0);
    }
  }
}
