package toystore.pages.stream;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A stream to one client. One thread writes to it; other threads put events into its queue. */
final class OpenStream {
  /**
   * What a client receives while nothing happens.
   *
   * @param after the time without an event after which {@code sign} is sent
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Silence(Duration after, byte[] sign) {
    /** A client or a proxy may close a connection on which nothing arrives. */
    static final Silence OF_PROGRAM = new Silence(Duration.ofSeconds(10), SseEvent.KEEP_ALIVE);

    /** A page tells its reader within three seconds that this process no longer answers. */
    static final Silence OF_PAGE = new Silence(Duration.ofSeconds(1), SseEvent.ALIVE);
  }

  /**
   * The largest number of bytes that are written at once. The HTTP server copies them, and the
   * copies for clients that do not read could otherwise fill the heap.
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
   * @param permitted whether the client may still read the stream
   * @param pause the time after each write in which further events gather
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

  /** Sends events that count as used memory until they are written. */
  void write(EventMemory.Events events) throws IOException {
    events.hold();
    try {
      write(events.encoded());
    } finally {
      events.release();
    }
  }

  /** Joins few events, because a write costs more than the events in it. */
  private void writeAll(List<byte[]> events) throws IOException {
    if (events.stream().mapToLong(part -> part.length).sum() <= MAX_WRITE) {
      write(SseEvent.join(events));
    } else {
      for (byte[] part : events) {
        write(part);
      }
    }
  }

  /** Sends the events of the queue until the queue ends, or until the client may not read them. */
  void sendQueue(Silence silence) throws IOException, InterruptedException {
    while (true) {
      List<byte[]> events = queue.take(silence.after());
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
        write(silence.sign());
      }
    }
  }

  /** How long the client has accepted no bytes, or zero if nothing is being written to it. */
  Duration stuckFor() {
    return writing ? Duration.ofNanos(System.nanoTime() - writingSinceNanos) : Duration.ZERO;
  }

  /**
   * Ends the connection to a client that does not accept bytes. The interrupt closes the socket,
   * because the writer is a virtual thread.
   */
  void cutOff() {
    queue.end(EventQueue.End.SLOW);
    writer.interrupt();
  }
}
