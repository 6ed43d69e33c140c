package toystore.lab.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import toystore.lab.report.ReportPage.Section;

/**
 * The events of an experiment, with their times in milliseconds since the start of the experiment.
 */
public final class FaultTimeline {
  /**
   * An event with its description, and its time in milliseconds since the start of the experiment.
   */
  public record Event(long ms, String what) {
    /** Returns the event as one line of text, with its time in seconds. */
    public String text() {
      return String.format(Locale.ROOT, "%8.3f s  %s", ms / 1e3, what);
    }
  }

  /** Returns the events as a section of a page. */
  static Section section(List<Event> events) {
    return Section.text(
            "Timeline", events.stream().map(Event::text).collect(Collectors.joining("\n")))
        .foldIfLong(events.size());
  }

  private final long startNanos = System.nanoTime();
  private final List<Event> events = new ArrayList<>();
  private final Consumer<Event> listener;

  /**
   * Creates an empty timeline. The experiment starts at the time of this call.
   *
   * @param listener receives each event when the event is added
   */
  public FaultTimeline(Consumer<Event> listener) {
    this.listener = listener;
  }

  public void add(String what) {
    Event event = new Event(msOf(System.nanoTime()), what);
    synchronized (events) {
      events.add(event);
    }
    listener.accept(event);
  }

  /**
   * Converts a value of {@link System#nanoTime} to milliseconds since the start of the experiment.
   */
  public long msOf(long nanos) {
    return (nanos - startNanos) / 1_000_000;
  }

  /**
   * Converts milliseconds since the start of the experiment to a value of {@link System#nanoTime}.
   */
  long nanosOf(long ms) {
    return startNanos + ms * 1_000_000;
  }

  public List<Event> events() {
    synchronized (events) {
      return List.copyOf(events);
    }
  }
}
