package toystore.backup.targets;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.TlsTrustManagersProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import toystore.db.log.files.BoundedInput;
import toystore.internal.text.FailureText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The address and the credentials of an S3 server, taken from a file or from environment variables.
 * The AWS SDK's own search for these values is switched off, because it would read the home
 * directory, run programs, and query the metadata service of a cloud.
 */
public final class BucketAccess {
  private static final Pattern LINE =
      Pattern.compile("(?:export\\s+)?(\\w+)\\s*=\\s*(['\"]?)(.*?)\\2(?:\\s+[#;].*)?");
  private static final String CA_BUNDLE = "AWS_CA_BUNDLE";
  static final String SINGLE_WRITER = "BUCKET_SINGLE_WRITER";
  private static final BoundedInput CREDENTIALS = new BoundedInput("a file of credentials", 1);
  private static final BoundedInput BUNDLE = new BoundedInput("a bundle of certificates", 16);
  private static final Duration CONNECT_TIME = Duration.ofSeconds(3);
  private static final Duration SILENCE = Duration.ofSeconds(20);

  private final Map<String, String> values;
  private final RefusedLogins refused;
  private final Duration silence;

  /**
   * @param file a file with the variables, which is used instead of the environment, or null
   */
  public BucketAccess(Map<String, String> environment, @Nullable Path file, RefusedLogins refused)
      throws IOException {
    this(environment, file, refused, SILENCE);
  }

  BucketAccess(
      Map<String, String> environment, @Nullable Path file, RefusedLogins refused, Duration silence)
      throws IOException {
    this.refused = refused;
    this.silence = silence;
    values = new HashMap<>(file == null ? environment : read(file, "default"));
    values.values().removeIf(String::isEmpty);
    for (String name : List.of("HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY")) {
      // The proxy is a property of the host, so take its variables from the environment even if a
      // file is given, unless the file sets them.
      String own = environment.getOrDefault(name.toLowerCase(Locale.ROOT), environment.get(name));
      if (own != null && !own.isEmpty()) {
        values.putIfAbsent(name, own);
      }
    }
    if (file != null) {
      // Resolve a relative path against the directory of the file. The systemd service runs in
      // another working directory than the command that installed it.
      values.computeIfPresent(CA_BUNDLE, (_, name) -> file.resolveSibling(name).toString());
    }
    String shared = values.get("AWS_SHARED_CREDENTIALS_FILE");
    if (shared != null && !values.containsKey("AWS_ACCESS_KEY_ID")) {
      read(Path.of(shared), values.getOrDefault("AWS_PROFILE", "default"))
          .forEach(values::putIfAbsent);
    }
  }

  /**
   * Reads the lines of the form NAME=VALUE from a file. Skips the sections {@code [name]} of
   * profiles other than the given one.
   */
  private static Map<String, String> read(Path file, String profile) throws IOException {
    Map<String, String> found = new HashMap<>();
    boolean wanted = true;
    for (String text :
        CREDENTIALS.text(file).replace("\ufeff", "").lines().map(String::strip).toList()) {
      Matcher line = LINE.matcher(text);
      if (text.startsWith("[")) {
        wanted = text.equals("[" + profile + "]");
      } else if (wanted && line.matches()) {
        found.put(
            line.group(1)
                .toUpperCase(Locale.ROOT)
                .replaceFirst("^(?!AWS_|BUCKET_|.*_PROXY$)", "AWS_"),
            line.group(3));
      } else if (wanted && !text.matches("([#;].*)?")) {
        // The line may contain a secret, so the message does not show it.
        throw usageError(file + " has a line that is neither NAME=VALUE nor a comment");
      }
    }
    return found;
  }

  private AwsCredentials credentials() {
    String id = values.getOrDefault("AWS_ACCESS_KEY_ID", "");
    String secret = values.getOrDefault("AWS_SECRET_ACCESS_KEY", "");
    String token = values.get("AWS_SESSION_TOKEN");
    if (id.isBlank() || secret.isBlank()) {
      throw usageError(
          "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, in the environment or in the file of --credentials");
    }
    return token == null
        ? AwsBasicCredentials.create(id, secret)
        : AwsSessionCredentials.create(id, secret, token);
  }

  /**
   * Returns whether the user has promised that only one continuous backup writes to the bucket.
   * Uploads then need no conditional write ({@code If-None-Match}).
   */
  boolean hasSingleWriter() {
    String value = values.getOrDefault(SINGLE_WRITER, "false");
    if (!value.matches("true|false")) {
      throw usageError(SINGLE_WRITER + " must be true or false");
    }
    return value.equals("true");
  }

  private SdkHttpClient http(BucketProxy proxy) {
    var http =
        UrlConnectionHttpClient.builder()
            .connectionTimeout(CONNECT_TIME)
            .socketTimeout(silence)
            .proxyConfiguration(proxy.configuration());
    String bundle = values.get(CA_BUNDLE);
    return (bundle == null ? http : http.tlsTrustManagersProvider(trusting(bundle))).build();
  }

  private static TlsTrustManagersProvider trusting(String bundle) {
    String why = "it has no certificate in the form PEM";
    try (InputStream in = new ByteArrayInputStream(BUNDLE.bytes(Path.of(bundle)))) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (var authority : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        trusted.setCertificateEntry("authority-" + trusted.size(), authority);
      }
      if (trusted.size() > 0) {
        TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
        managers.init(trusted);
        return managers::getTrustManagers;
      }
    } catch (IOException e) {
      why = FailureText.reason(e);
    } catch (GeneralSecurityException _) {
      // The file cannot be parsed. The default reason, that it has no PEM certificate, fits this
      // case too.
    }
    throw usageError(CA_BUNDLE + " names " + bundle + ": " + why);
  }

  S3Client client() {
    String region =
        values.getOrDefault("AWS_REGION", values.getOrDefault("AWS_DEFAULT_REGION", "us-east-1"));
    if (!region.matches("[A-Za-z0-9-]+")) {
      throw usageError("AWS_REGION must be a name such as eu-central-1");
    }
    String endpoint = values.getOrDefault("AWS_ENDPOINT_URL_S3", values.get("AWS_ENDPOINT_URL"));
    URI server = url(endpoint == null ? "https://s3." + region + ".amazonaws.com" : endpoint);
    BucketProxy proxy = new BucketProxy(values, server, refused);
    S3ClientBuilder builder =
        S3Client.builder()
            .credentialsProvider(StaticCredentialsProvider.create(credentials()))
            .region(Region.of(region))
            .defaultsMode(DefaultsMode.STANDARD)
            .overrideConfiguration(all ->
                all.defaultProfileFile(ProfileFile.aggregator().build())
                    .addExecutionInterceptor(proxy))
            // Use MD5, because many S3 servers support none of the newer checksums.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .addPlugin(LegacyMd5Plugin.create())
            .serviceConfiguration(
                s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
            .httpClient(new StallGuard(http(proxy), silence));
    if (endpoint != null) {
      builder.endpointOverride(server).forcePathStyle(true);
    }
    return builder.build();
  }

  private static URI url(String endpoint) {
    URI url = parse(endpoint);
    if (url == null || !endpoint.matches("https?://[^@?#]+")) {
      throw usageError("AWS_ENDPOINT_URL must be an address such as https://s3.example.com");
    }
    return url;
  }

  /**
   * Parses the URL of a server. Returns null if the text is no URL with a host and a valid port.
   */
  static @Nullable URI parse(String text) {
    try {
      URI url = new URI(text);
      return url.getHost() != null && url.getPort() < 1 << 16 ? url : null;
    } catch (URISyntaxException _) {
      return null;
    }
  }

  static ToyctlException usageError(String why) {
    return new ToyctlException(
        ExitCode.USAGE, "access to the bucket", why, "toyctl backup list --help");
  }
}
