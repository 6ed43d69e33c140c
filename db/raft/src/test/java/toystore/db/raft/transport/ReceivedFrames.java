package toystore.db.raft.transport;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;

/** A connection over which these bytes arrive. Then the other side closes the connection. */
final class ReceivedFrames extends Socket {
  private final InputStream in;

  ReceivedFrames(byte[] bytes) {
    this.in = new ByteArrayInputStream(bytes);
  }

  @Override
  public InputStream getInputStream() {
    return in;
  }

  @Override
  public OutputStream getOutputStream() {
    return OutputStream.nullOutputStream();
  }

  @Override
  public InetAddress getInetAddress() {
    return InetAddress.getLoopbackAddress();
  }

  @Override
  public void setTcpNoDelay(boolean on) {
    // Nothing is sent.
  }

  @Override
  public void setSoTimeout(int timeoutMs) {
    // All bytes have arrived.
  }
}
