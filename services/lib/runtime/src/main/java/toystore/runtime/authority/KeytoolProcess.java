package toystore.runtime.authority;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import toystore.db.log.tls.PemFile;

/**
 * Creates private keys and certificates by running keytool, which is part of every JDK. This
 * process and keytool exchange them through a temporary key store file. The file has a random
 * password, and only its owner can read it.
 */
final class KeytoolProcess implements AutoCloseable {
  private static final String PASSWORD_VARIABLE = "TOYCTL_KEYSTORE_PASSWORD";
  private static final String STORE_TYPE = "PKCS12";
  private static final String SIGNER = "signer";
  private static final String CREATED = "created";
  private static final int PASSWORD_BYTES = 16;

  /**
   * The properties that set the number of key derivation iterations for a PKCS12 file. This class
   * sets them all to 1, because the derivation would otherwise take most of the time. That is safe
   * because nobody can guess a random password of 128 bits. The properties apply to the whole JVM,
   * but the store writes no other key store.
   */
  private static final List<String> ITERATIONS =
      List.of(
          "keystore.pkcs12.keyPbeIterationCount",
          "keystore.pkcs12.certPbeIterationCount",
          "keystore.pkcs12.macIterationCount");

  private final Path directory;
  private final Path store;
  private final String password;

  KeytoolProcess() throws IOException {
    // The permissions that createTempDirectory sets let only the owner access the directory.
    this.directory = Files.createTempDirectory("toyctl-certificates");
    this.store = directory.resolve("keys.p12");
    byte[] random = new byte[PASSWORD_BYTES];
    new SecureRandom().nextBytes(random);
    this.password = HexFormat.of().formatHex(random);
    ITERATIONS.forEach(property -> System.setProperty(property, "1"));
  }

  /**
   * Creates a private key and a self-signed certificate.
   *
   * @param arguments the arguments of keytool that describe the certificate
   */
  PemFile create(List<String> arguments) throws IOException, InterruptedException {
    Files.deleteIfExists(store);
    run(arguments);
    return read();
  }

  /**
   * Creates a private key, and a certificate that the given authority signs.
   *
   * @param arguments the arguments of keytool that describe the certificate
   */
  PemFile create(List<String> arguments, PemFile authority)
      throws IOException, InterruptedException {
    try (OutputStream out = Files.newOutputStream(store)) {
      KeyStore keys = KeyStore.getInstance(STORE_TYPE);
      keys.load(null, null);
      keys.setKeyEntry(
          SIGNER,
          authority.requireKey(),
          password.toCharArray(),
          authority.certificates().toArray(Certificate[]::new));
      keys.store(out, password.toCharArray());
    } catch (GeneralSecurityException e) {
      throw new IOException("the key of the authority cannot be used: " + e.getMessage(), e);
    }
    List<String> signed = new ArrayList<>(arguments);
    signed.addAll(List.of("-signer", SIGNER));
    run(signed);
    return read();
  }

  private void run(List<String> arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-alias",
                CREATED,
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-keystore",
                store.toString(),
                "-storetype",
                STORE_TYPE,
                "-storepass:env",
                PASSWORD_VARIABLE));
    ITERATIONS.forEach(property -> command.add("-J-D" + property + "=1"));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put(PASSWORD_VARIABLE, password);
    Process keytool = builder.start();
    keytool.getOutputStream().close();
    String output = new String(keytool.getInputStream().readAllBytes(), UTF_8).strip();
    if (keytool.waitFor() != 0) {
      throw new IOException(
          "keytool has created no certificate: " + output.lines().findFirst().orElse("no reason"));
    }
  }

  private PemFile read() throws IOException {
    try (InputStream in = Files.newInputStream(store)) {
      KeyStore keys = KeyStore.getInstance(STORE_TYPE);
      keys.load(in, password.toCharArray());
      Key key = keys.getKey(CREATED, password.toCharArray());
      // Keep only the first certificate of the chain. The last one is the authority's certificate,
      // which is stored in a separate file.
      Certificate own = keys.getCertificateChain(CREATED)[0];
      return new PemFile((PrivateKey) key, List.of((X509Certificate) own));
    } catch (GeneralSecurityException e) {
      throw new IOException("the created certificate cannot be read: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() throws IOException {
    for (Path file : Arrays.asList(store, directory)) {
      Files.deleteIfExists(file);
    }
  }
}
