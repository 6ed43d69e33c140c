package toystore.pages.stream;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A stream to one client. One thread writes to it; other threads put events into its queue. */
final class OpenStream {
  /**
   * The keep-alive that a client receives while there are no events.
   *
   * @param after the time without an event after which the keep-alive is sent
   * @param sign the encoded keep-alive
   */
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  record KeepAlive(Duration after, byte[] sign) {
    /**
     * The keep-alive for clients of the API. Without it, the client or a proxy may close the idle
     * connection.
     */
    static final KeepAlive OF_PROGRAM = new KeepAlive(Duration.ofSeconds(10), SseEvent.KEEP_ALIVE);

    /**
     * The keep-alive for the store's web pages. It is frequent enough for a page to tell its user
     * within three seconds that this front end has stopped answering.
     */
    static final KeepAlive OF_PAGE = new KeepAlive(Duration.ofSeconds(1), SseEvent.ALIVE);
  }

  /**
   * The largest number of bytes in one write. The HTTP server copies the bytes of a write, and
   * keeps the copy while the write is blocked. With larger writes, clients that have stopped
   * reading could fill the heap with these copies.
   */
  private static final int MAX_WRITE = 16 << 10;

  private final Thread writer = Thread.currentThread();
  private final EventQueue queue;
  private final OutputStream out;
  private final BooleanSupplier permitted;
  private final Duration pause;
  private volatile boolean writing;
  private volatile long writingSinceNanos;

  /**
   * Creates a stream. The calling thread becomes its writer.
   *
   * @param permitted returns whether the client still has permission to read the stream
   * @param pause the pause after each write, during which further events accumulate
   */
  OpenStream(EventQueue queue, OutputStream out, BooleanSupplier permitted, Duration pause) {
    this.pause = pause;
    this.queue = queue;
    this.out = out;
    this.permitted = permitted;
  }

  boolean isPermitted() {
    return permitted.getAsBoolean();
  }

  EventQueue queue() {
    return queue;
  }

  /** Sends encoded events, and waits until the operating system has accepted them. */
  void write(byte[] events) throws IOException {
    for (int from = 0; from < events.length; from += MAX_WRITE) {
      writingSinceNanos = System.nanoTime();
      writing = true;
      try {
        out.write(events, from, Math.min(MAX_WRITE, events.length - from));
        out.flush();
      } finally {
        writing = false;
      }
    }
  }

  /** Sends events, and charges them to the memory budget until they are written. */
  void write(EventMemory.Events events) throws IOException {
    events.hold();
    try {
      write(events.encoded());
    } finally {
      events.release();
    }
  }

  /**
   * Sends the events. If they fit into one write, joins them first, because the fixed cost of a
   * write exceeds the cost of its events.
   */
  private void writeAll(List<byte[]> events) throws IOException {
    if (events.stream().mapToLong(part -> part.length).sum() <= MAX_WRITE) {
      write(SseEvent.join(events));
    } else {
      for (byte[] part : events) {
        write(part);
      }
    }
  }

  /**
   * Sends the events of the queue until the queue ends, or until the client loses its permission to
   * read them.
   */
  void sendQueue(KeepAlive keepAlive) throws IOException, InterruptedException {
    while (true) {
      List<byte[]> events = queue.take(keepAlive.after());
      if (!permitted.getAsBoolean()) {
        return;
      }
      EventQueue.End end = queue.ended();
      if (!events.isEmpty()) {
        writeAll(events);
        queue.gather(pause);
      } else if (end != null) {
        write(SseEvent.of("end", end));
        return;
      } else {
        write(keepAlive.sign());
      }
    }
  }

  /**
   * Returns how long the current write to the client has been blocked, or zero if no write is in
   * progress.
   */
  Duration stuckFor() {
    return writing ? Duration.ofNanos(System.nanoTime() - writingSinceNanos) : Duration.ZERO;
  }

  /**
   * Disconnects a client that has stopped reading. Interrupting the writer closes the socket,
   * because the writer is a virtual thread.
   */
  void cutOff() {
    queue.end(EventQueue.End.SLOW);
    writer.interrupt();
  }
}
