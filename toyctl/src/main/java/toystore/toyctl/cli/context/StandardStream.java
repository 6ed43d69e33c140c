package toystore.toyctl.cli.context;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.cluster.ErrorText;

/**
 * The standard output or the standard error stream. A {@link PrintWriter} hides failures, so this
 * stream remembers the first one.
 */
public final class StandardStream extends OutputStream {
  /** The reason that the operating system gives if the reader of a pipe has ended. */
  private static final String READER_ENDED = "Broken pipe";

  private final FileOutputStream stream;
  private @Nullable IOException failure;

  public StandardStream(FileDescriptor descriptor) {
    this.stream = new FileOutputStream(descriptor);
  }

  public PrintWriter writer() {
    return new ProcessWriter(this);
  }

  /**
   * A writer to the standard output or standard error of this process. It has a class of its own so
   * that {@code instanceof} can distinguish it from other writers. A command gets other writers
   * when toyctl runs inside another program.
   */
  static final class ProcessWriter extends PrintWriter {
    private ProcessWriter(StandardStream stream) {
      super(stream, true, StandardCharsets.UTF_8);
    }
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    try {
      stream.write(bytes, offset, length);
    } catch (IOException e) {
      if (failure == null) {
        failure = e;
      }
      throw e;
    }
  }

  /**
   * Why some output was lost, or null if nothing was lost. If a reader such as {@code head} ends
   * early, the output that it did not read does not count as lost.
   */
  public @Nullable String failure() {
    return failure == null || READER_ENDED.equals(failure.getMessage())
        ? null
        : ErrorText.reason(failure);
  }
}
