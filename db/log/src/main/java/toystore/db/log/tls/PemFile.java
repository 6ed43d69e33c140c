package toystore.db.log.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;

/**
 * The content of a file in the format PEM (RFC 7468): certificates, and the private key of the
 * first certificate. Programs such as Prometheus and curl read the same files.
 *
 * @param key the private key, or null if the file contains none
 * @param certificates the certificates in the order of the file; at least one
 */
public record PemFile(@Nullable PrivateKey key, List<X509Certificate> certificates) {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String PRIVATE_KEY = "PRIVATE KEY";
  private static final int LINE_LENGTH = 64;
  private static final BoundedInput INPUT = new BoundedInput("a certificate file", 1);

  public PemFile {
    certificates = List.copyOf(certificates);
  }

  /** Returns the private key, and throws if the file contains none. */
  public PrivateKey requireKey() {
    return Objects.requireNonNull(key, "the private key");
  }

  /**
   * Reads a file that contains certificates. The file need not contain a private key.
   *
   * @throws IOException if the file is unreadable or invalid; the message names the file
   */
  public static PemFile read(Path file) throws IOException {
    try {
      return parse(new String(INPUT.bytes(file), ISO_8859_1));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(file + " is not a valid certificate file: " + e.getMessage(), e);
    }
  }

  /**
   * Reads a file that contains a private key and its certificate.
   *
   * @throws IOException if the file is unreadable or invalid, or if all users of this computer may
   *     read it; the message names the file
   */
  public static PemFile readWithKey(Path file) throws IOException {
    if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
      throw new IOException(
          "every user can read the private key in " + file + "; run: chmod 600 " + file);
    }
    PemFile content = read(file);
    if (content.key() == null) {
      throw new IOException(file + " contains no private key");
    }
    return content;
  }

  private static PemFile parse(String text) throws GeneralSecurityException {
    List<X509Certificate> certificates = new ArrayList<>();
    byte[] encodedKey = null;
    Matcher block = BLOCK.matcher(text);
    while (block.find()) {
      byte[] content = Base64.getMimeDecoder().decode(block.group(2));
      if (block.group(1).equals(CERTIFICATE)) {
        certificates.add(
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(content)));
      } else if (block.group(1).equals(PRIVATE_KEY)) {
        encodedKey = content;
      }
    }
    if (certificates.isEmpty()) {
      throw new GeneralSecurityException("it contains no certificate");
    }
    if (encodedKey == null) {
      return new PemFile(null, certificates);
    }
    String algorithm = certificates.getFirst().getPublicKey().getAlgorithm();
    return new PemFile(
        KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encodedKey)),
        certificates);
  }

  /**
   * Writes this content to a file that only its owner can read. A process that reads the file at
   * the same time gets either the old or the new content.
   *
   * <p>If root writes the file, the owner of the directory becomes the owner of the file. The
   * exception is a file with the private key of a certificate authority, which root keeps.
   */
  public void write(Path file) throws IOException {
    // Nodes run as the directory's owner and never need the authority's private key, so that user
    // does not get the file.
    boolean authorityKey = key != null && certificates.getFirst().getBasicConstraints() >= 0;
    OwnerOnlyFile.replace(
        file,
        bytes(),
        authorityKey ? OwnerOnlyFile.Reader.THIS_USER : OwnerOnlyFile.Reader.DIRECTORY_OWNER);
  }

  /** The content of the file. */
  public byte[] bytes() throws IOException {
    StringBuilder text = new StringBuilder();
    if (key != null) {
      append(text, PRIVATE_KEY, key.getEncoded());
    }
    try {
      for (X509Certificate certificate : certificates) {
        append(text, CERTIFICATE, certificate.getEncoded());
      }
    } catch (GeneralSecurityException e) {
      throw new IOException("a certificate cannot be encoded", e);
    }
    return text.toString().getBytes(ISO_8859_1);
  }

  /** Returns a description without the private key, so that no log message can reveal it. */
  @Override
  public String toString() {
    return "PemFile[" + certificates.getFirst().getSubjectX500Principal() + "]";
  }

  private static void append(StringBuilder text, String type, byte[] content) {
    text.append("-----BEGIN ").append(type).append("-----\n");
    text.append(Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(content));
    text.append("\n-----END ").append(type).append("-----\n");
  }
}
