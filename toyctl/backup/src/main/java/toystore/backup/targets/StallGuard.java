package toystore.backup.targets;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

/**
 * An HTTP client that aborts a request which makes no progress for the time {@code silence}, so
 * that the AWS SDK retries it.
 *
 * <p>A socket timeout is not enough, because it covers only reads. Closing the socket does not help
 * either, because closing a TLS socket waits for a blocked write. So each request runs in a virtual
 * thread. Interrupting that thread closes the connection at once.
 */
record StallGuard(SdkHttpClient client, Duration silence) implements SdkHttpClient {
  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    return new Watched(request);
  }

  @Override
  public void close() {
    client.close();
  }

  private final class Watched implements ExecutableHttpRequest {
    private final ExecutableHttpRequest request;
    private volatile long progressNanos = System.nanoTime();

    Watched(HttpExecuteRequest plain) {
      var watched = HttpExecuteRequest.builder().request(plain.httpRequest());
      plain
          .contentStreamProvider()
          .ifPresent(
              body -> watched.contentStreamProvider(() -> trackingProgress(body.newStream())));
      request = client.prepareRequest(watched.build());
    }

    /**
     * Wraps the body of a request so that each read from it counts as progress. The HTTP client
     * reads more of the body only after the connection has accepted the previous bytes.
     */
    private InputStream trackingProgress(InputStream body) {
      return new FilterInputStream(body) {
        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
          progressNanos = System.nanoTime();
          return super.read(bytes, offset, length);
        }
      };
    }

    @Override
    public HttpExecuteResponse call() throws IOException {
      FutureTask<HttpExecuteResponse> answer = new FutureTask<>(request);
      Thread sender = Thread.ofVirtual().name("bucket-request").start(answer);
      try {
        while (!sender.join(silence.minusNanos(System.nanoTime() - progressNanos))) {
          if (System.nanoTime() - progressNanos >= silence.toNanos()) {
            throw new SocketTimeoutException();
          }
        }
        return answer.get();
      } catch (ExecutionException e) {
        throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      } finally {
        sender.interrupt();
      }
    }

    @Override
    public void abort() {
      request.abort();
    }
  }
}
