package toystore.node.overload;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.BiFunction;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of a TLS connection. The expensive first step of the handshake runs on a small
 * thread pool, which has one thread for every two cores. Otherwise, when many clients connect at
 * once, all their handshakes would run before the first request is served. A thread of the pool
 * only computes, and never waits for a client.
 */
public final class PacedEngine extends SSLEngine {
  /**
   * The thread pool for the first step of handshakes. It uses half of the cores, so that the other
   * half stays free for established connections.
   */
  public static final ExecutorService HANDSHAKES =
      Executors.newFixedThreadPool(
          Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
          Thread.ofPlatform()
              .daemon()
              .inheritInheritableThreadLocals(false)
              .name("handshakes")
              .factory());

  /**
   * The named groups that the JDK's TLS may use for the key exchange, with the cheapest first. By
   * default, the JDK would also let a client choose named groups that cost 100 times as much.
   */
  private static final String[] GROUPS = {"x25519", "secp256r1", "secp384r1"};

  private static final int HEADER = 5;
  private static final byte HANDSHAKE = 22;

  /**
   * The maximum length of a TLS record (RFC 8446 §5.2). A longer record is refused, because Helidon
   * would enlarge and copy its receive buffer again for each byte beyond this length.
   */
  private static final int MAX_RECORD = HEADER + (1 << 14) + 256;

  private static final int FIRST_BYTES = 4 << 10;

  private final SSLEngine engine;
  private final Executor executor;

  private boolean wrote;

  public PacedEngine(SSLEngine engine, Executor executor) {
    this.engine = engine;
    this.executor = executor;
  }

  @Override
  public SSLEngineResult unwrap(ByteBuffer from, ByteBuffer[] to, int offset, int length)
      throws SSLException {
    SSLEngineResult result =
        hasHello(from)
            ? runOnExecutor(() -> engine.unwrap(from, to, offset, length))
            : engine.unwrap(from, to, offset, length);
    if (result.getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW
        && from.remaining() >= MAX_RECORD) {
      throw new SSLException("the record is too long");
    }
    return result;
  }

  /**
   * Returns whether the buffer begins with a complete, unencrypted handshake record. In TLS 1.3,
   * that record is a ClientHello.
   */
  private static boolean hasHello(ByteBuffer from) {
    int at = from.position();
    return from.remaining() > HEADER
        && from.get(at) == HANDSHAKE
        && from.remaining() >= HEADER + Short.toUnsignedInt(from.getShort(at + 3));
  }

  /**
   * Processes a ClientHello on the thread pool, and waits for the result. The pool runs both the
   * {@code unwrap} call and the engine's delegated tasks. Conscrypt does the expensive computation
   * in {@code unwrap}, and the JDK's TLS does it in the delegated tasks.
   */
  private SSLEngineResult runOnExecutor(Callable<SSLEngineResult> reading) throws SSLException {
    FutureTask<SSLEngineResult> step =
        new FutureTask<>(() -> {
          SSLEngineResult result = reading.call();
          for (Runnable task; (task = engine.getDelegatedTask()) != null; ) {
            task.run();
          }
          return result;
        });
    executor.execute(step);
    try {
      return ConnectionState.current().await(step);
    } catch (ExecutionException e) {
      throw new SSLException("the handshake failed", e.getCause());
    } catch (InterruptedException e) {
      step.cancel(false);
      Thread.currentThread().interrupt();
      throw new SSLException("the connection was closed before its turn", e);
    }
  }

  @Override
  public SSLEngineResult wrap(ByteBuffer[] from, int offset, int length, ByteBuffer to)
      throws SSLException {
    SSLEngineResult result =
        wrote || length == 0 ? engine.wrap(from, offset, length, to) : wrapFirst(from[offset], to);
    if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW
        && to.remaining() >= engine.getSession().getPacketBufferSize()) {
      // The output does not fit although the buffer has the full size of a packet. Fail, because
      // Helidon would retry for ever, each time with only slightly more room.
      throw new SSLException("the session tickets are too long");
    }
    if (result.getStatus() == SSLEngineResult.Status.CLOSED && Conscrypt.isConscrypt(engine)) {
      // Helidon never closes the inbound side. Without this call, only a finalizer would free
      // Conscrypt's native memory.
      engine.closeInbound();
    }
    wrote |= result.bytesConsumed() > 0;
    return result;
  }

  /**
   * Encrypts the first application data of the connection, but at most {@link #FIRST_BYTES}.
   * Conscrypt sends its TLS session tickets together with the first data, and both must fit into
   * one buffer.
   */
  private SSLEngineResult wrapFirst(ByteBuffer from, ByteBuffer to) throws SSLException {
    int limit = from.limit();
    try {
      return engine.wrap(from.limit(Math.min(limit, from.position() + FIRST_BYTES)), to);
    } finally {
      from.limit(limit);
    }
  }

  /**
   * Sets the parameters, and restricts the JDK's TLS to {@link #GROUPS}. Conscrypt keeps its
   * default named groups, which are all cheap and include a post-quantum key exchange.
   */
  @Override
  public void setSSLParameters(SSLParameters parameters) {
    if (!Conscrypt.isConscrypt(engine)) {
      parameters.setNamedGroups(GROUPS);
    }
    engine.setSSLParameters(parameters);
  }

  @Override
  public void setHandshakeApplicationProtocolSelector(
      BiFunction<SSLEngine, List<String>, String> selector) {
    engine.setHandshakeApplicationProtocolSelector(selector);
  }

  @Override
  public @Nullable Runnable getDelegatedTask() {
    return engine.getDelegatedTask();
  }

  @Override
  public void closeInbound() throws SSLException {
    engine.closeInbound();
  }

  @Override
  public boolean isInboundDone() {
    return engine.isInboundDone();
  }

  @Override
  public void closeOutbound() {
    engine.closeOutbound();
  }

  @Override
  public boolean isOutboundDone() {
    return engine.isOutboundDone();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return engine.getSupportedCipherSuites();
  }

  @Override
  public String[] getEnabledCipherSuites() {
    return engine.getEnabledCipherSuites();
  }

  @Override
  public void setEnabledCipherSuites(String[] suites) {
    engine.setEnabledCipherSuites(suites);
  }

  @Override
  public String[] getSupportedProtocols() {
    return engine.getSupportedProtocols();
  }

  @Override
  public String[] getEnabledProtocols() {
    return engine.getEnabledProtocols();
  }

  @Override
  public void setEnabledProtocols(String[] protocols) {
    engine.setEnabledProtocols(protocols);
  }

  @Override
  public SSLSession getSession() {
    return engine.getSession();
  }

  @Override
  public void beginHandshake() throws SSLException {
    engine.beginHandshake();
  }

  @Override
  public HandshakeStatus getHandshakeStatus() {
    return engine.getHandshakeStatus();
  }

  @Override
  public void setUseClientMode(boolean client) {
    engine.setUseClientMode(client);
  }

  @Override
  public boolean getUseClientMode() {
    return engine.getUseClientMode();
  }

  @Override
  public void setNeedClientAuth(boolean need) {
    engine.setNeedClientAuth(need);
  }

  @Override
  public boolean getNeedClientAuth() {
    return engine.getNeedClientAuth();
  }

  @Override
  public void setWantClientAuth(boolean want) {
    engine.setWantClientAuth(want);
  }

  @Override
  public boolean getWantClientAuth() {
    return engine.getWantClientAuth();
  }

  @Override
  public void setEnableSessionCreation(boolean enable) {
    engine.setEnableSessionCreation(enable);
  }

  @Override
  public boolean getEnableSessionCreation() {
    return engine.getEnableSessionCreation();
  }

  @Override
  public SSLParameters getSSLParameters() {
    return engine.getSSLParameters();
  }

  @Override
  public @Nullable String getApplicationProtocol() {
    return engine.getApplicationProtocol();
  }
}
