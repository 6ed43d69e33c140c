package toystore.runtime.authority;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import toystore.db.log.tls.PemFile;

/**
 * The issuer and the expiry time of a certificate. A certificate is usable until it expires or
 * until its issuer is distrusted.
 *
 * @param issuer the distinguished name of the authority that has issued the certificate
 * @param expiryMs when the certificate expires, in milliseconds since 1970
 */
public record CertificateSummary(String issuer, long expiryMs) {
  public static CertificateSummary of(X509Certificate certificate) {
    return new CertificateSummary(
        certificate.getIssuerX500Principal().getName(),
        certificate.getNotAfter().toInstant().toEpochMilli());
  }

  /** Describes the first certificate in a file. */
  public static CertificateSummary read(Path file) throws IOException {
    return of(PemFile.read(file).certificates().getFirst());
  }
}
