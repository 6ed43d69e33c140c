package toystore.tests.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.ProcessCertificate;

/** Sends bytes to a port of this computer, with or without encryption and certificate. */
public final class TlsProbe {
  private static final int TIMEOUT_MS = 30_000;

  /** A listener need not answer a request without encryption, so this wait can run to its end. */
  private static final int PLAIN_TIMEOUT_MS = 5_000;

  private static final int MAX_ANSWER = 200_000;

  private TlsProbe() {}

  /** A context of a client that has the certificate with this name. */
  public static SSLContext with(CertificateFiles files, String name) throws IOException {
    return ProcessCertificate.open(files, name).context(peer -> true);
  }

  /** A context of a client that trusts the store, but has no certificate. */
  public static SSLContext withoutCertificate(CertificateFiles files)
      throws IOException, GeneralSecurityException {
    return context(files, new KeyManager[0]);
  }

  /** A context of a client that trusts the store, but has a certificate of another authority. */
  public static SSLContext withForeignCertificate(
      CertificateFiles files, CertificateFiles others, String name)
      throws IOException, GeneralSecurityException {
    return context(files, new KeyManager[] {ProcessCertificate.open(others, name).keyManager()});
  }

  private static SSLContext context(CertificateFiles files, KeyManager[] own)
      throws IOException, GeneralSecurityException {
    TrustManager store =
        ProcessCertificate.open(files, CertificateFiles.OPERATOR).trustManager(peer -> true);
    SSLContext context = SSLContext.getInstance(ProcessCertificate.PROTOCOL);
    context.init(own, new TrustManager[] {store}, null);
    return context;
  }

  /** Sends bytes without encryption. Returns what the listener answers before it closes. */
  public static String plain(int port, byte[] request) throws IOException {
    try (Socket socket = connect(port)) {
      return answer(socket, request, PLAIN_TIMEOUT_MS);
    }
  }

  /**
   * Sends bytes with encryption. Returns what the listener answers before it closes. The result is
   * empty if the listener refuses the certificate of the client.
   */
  public static String encrypted(SSLContext context, int port, byte[] request) throws IOException {
    try (Socket socket = connect(port);
        SSLSocket encrypted =
            (SSLSocket) context.getSocketFactory().createSocket(socket, "localhost", port, true)) {
      return answer(encrypted, request, TIMEOUT_MS);
    }
  }

  /** Sends bytes with encryption. Returns the first bytes of the answer, or an empty string. */
  public static String exchange(SSLContext context, int port, byte[] request) throws IOException {
    return exchange(context, connect(port), request);
  }

  /** Does the same on a connection, which it closes. */
  public static String exchange(SSLContext context, Socket socket, byte[] request)
      throws IOException {
    try (socket;
        SSLSocket encrypted =
            (SSLSocket)
                context
                    .getSocketFactory()
                    .createSocket(socket, "localhost", socket.getPort(), true)) {
      encrypted.setSoTimeout(TIMEOUT_MS);
      encrypted.getOutputStream().write(request);
      byte[] buffer = new byte[8 << 10];
      int read = encrypted.getInputStream().read(buffer);
      return read < 0 ? "" : new String(buffer, 0, read, ISO_8859_1);
    } catch (SocketException | SSLException _) {
      return "";
    }
  }

  /** Sends an HTTP request, after which the listener closes the connection. */
  public static String http(
      SSLContext context, int port, String method, String path, String... headers)
      throws IOException {
    return encrypted(context, port, request(method, path, headers));
  }

  public static byte[] request(String method, String path, String... headers) {
    StringBuilder request = new StringBuilder(method + " " + path + " HTTP/1.1\r\nHost: x\r\n");
    for (String header : headers) {
      request.append(header).append("\r\n");
    }
    String length = method.equals("POST") ? "Content-Length: 0\r\n" : "";
    return request
        .append(length)
        .append("Connection: close\r\n\r\n")
        .toString()
        .getBytes(ISO_8859_1);
  }

  /** Some nodes listen only on the IPv6 address of the loopback interface. */
  private static Socket connect(int port) throws IOException {
    try {
      return new Socket(InetAddress.ofLiteral("127.0.0.1"), port);
    } catch (ConnectException _) {
      return new Socket(InetAddress.ofLiteral("::1"), port);
    }
  }

  private static String answer(Socket socket, byte[] request, int timeoutMs) throws IOException {
    socket.setSoTimeout(timeoutMs);
    StringBuilder answer = new StringBuilder();
    try {
      socket.getOutputStream().write(request);
      InputStream in = socket.getInputStream();
      byte[] buffer = new byte[8 << 10];
      for (int read = in.read(buffer);
          read >= 0 && answer.length() < MAX_ANSWER;
          read = in.read(buffer)) {
        answer.append(new String(buffer, 0, read, ISO_8859_1));
      }
    } catch (IOException _) {
      // A listener that refuses a client closes the connection, at any point.
    }
    return answer.toString();
  }
}
