package toystore.lab.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The messages in transit between simulated members. Each message contains the action that runs
 * when the message arrives.
 */
final class SimulatedNetwork {
  private static final int CAPACITY = 40;

  /**
   * A message in transit.
   *
   * @param number the number of messages that were sent before this one
   * @param incarnation the restart count that the receiver must have when the message arrives. If
   *     the receiver has restarted in the meantime, its count differs and the message is dropped
   * @param anyIncarnation true if {@code incarnation} is ignored, so that the message also reaches
   *     a restarted receiver. This is true for requests, and false for responses
   */
  record Message(
      long number,
      SimulatedMember from,
      SimulatedMember to,
      SimulatedMessage content,
      int incarnation,
      boolean anyIncarnation,
      Runnable arrival) {}

  private final Random random;
  private final SimulationObserver observer;
  private final List<Message> messages = new ArrayList<>();

  /**
   * Messages that the network holds back until {@link #endDelays}. They arrive much later than
   * other messages, for example after a change of leader.
   */
  private final List<Message> delayed = new ArrayList<>();

  private long sent;

  SimulatedNetwork(Random random, SimulationObserver observer) {
    this.random = random;
    this.observer = observer;
  }

  /** Returns all messages that were sent and have not arrived yet. */
  List<Message> inTransit() {
    return Stream.concat(messages.stream(), delayed.stream()).toList();
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }

  /** Sends a request, which is delivered even if the receiver crashes and restarts first. */
  void sendRequest(
      SimulatedMember from, SimulatedMember to, SimulatedMessage content, Runnable arrival) {
    send(new Message(sent++, from, to, content, to.incarnation(), true, arrival));
  }

  /**
   * Sends a response. The response is dropped if the member that sent the request has crashed since
   * sending it.
   */
  void sendResponse(
      SimulatedMember from,
      SimulatedMember to,
      int incarnation,
      SimulatedMessage content,
      Runnable arrival) {
    send(new Message(sent++, from, to, content, incarnation, false, arrival));
  }

  private void send(Message message) {
    (random.nextInt(30) == 0 ? delayed : messages).add(message);
  }

  /** Releases all delayed messages, so that they can be delivered. */
  void endDelays() {
    messages.addAll(delayed);
    delayed.clear();
  }

  /**
   * Delivers a message, usually the oldest one. Sometimes the network keeps a copy of the message
   * and delivers it again later.
   */
  void deliverAny() {
    if (random.nextInt(100) == 0) {
      endDelays();
    }
    int index = random.nextInt(5) == 0 ? random.nextInt(messages.size()) : 0;
    deliver(index, random.nextInt(20) == 0);
  }

  void deliverOldest() {
    deliver(0, false);
  }

  private void deliver(int index, boolean again) {
    Message message = messages.get(index);
    if (!again) {
      messages.remove(index);
    }
    boolean dropped =
        !message.anyIncarnation() && message.to().incarnation() != message.incarnation();
    if (!dropped) {
      message.arrival().run();
    }
    observer.observe(new SimulatedAction.Delivery(message, dropped));
  }

  void loseAny() {
    Message lost = messages.remove(random.nextInt(messages.size()));
    observer.observe(new SimulatedAction.Loss(lost));
  }

  void loseOneIfFull() {
    if (messages.size() > CAPACITY) {
      loseAny();
    }
  }
}
