package toystore.node.overload;

import io.helidon.common.socket.SocketOptions;
import java.net.SocketOption;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs a task for each new connection of a listener. The hook has the form of socket options,
 * because {@link #configureSocket} is the only application code that Helidon runs on the thread
 * that accepts connections.
 *
 * @param task receives each accepted connection; if it throws an exception, Helidon closes the
 *     connection
 */
public record AcceptHook(SocketOptions options, Consumer<SocketChannel> task)
    implements SocketOptions {
  @Override
  public void configureSocket(SocketChannel accepted) {
    task.accept(accepted);
    options.configureSocket(accepted);
  }

  @Override
  public Map<SocketOption<?>, Object> socketOptions() {
    return options.socketOptions();
  }

  @Override
  public Duration connectTimeout() {
    return options.connectTimeout();
  }

  @Override
  public Duration readTimeout() {
    return options.readTimeout();
  }

  @Override
  public Optional<Integer> socketReceiveBufferSize() {
    return options.socketReceiveBufferSize();
  }

  @Override
  public Optional<Integer> socketSendBufferSize() {
    return options.socketSendBufferSize();
  }

  @Override
  public boolean socketReuseAddress() {
    return options.socketReuseAddress();
  }

  @Override
  public boolean socketKeepAlive() {
    return options.socketKeepAlive();
  }

  @Override
  public boolean tcpNoDelay() {
    return options.tcpNoDelay();
  }
}
