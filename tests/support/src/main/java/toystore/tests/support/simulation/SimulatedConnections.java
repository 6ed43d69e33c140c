package toystore.tests.support.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The network between the machines of a {@link Simulation}. It delivers the bytes of a connection
 * in order. Bytes that are sent over a cut link are retransmitted, as in TCP, so they arrive when
 * the link works again.
 */
public final class SimulatedConnections {
  /** The base of the port numbers: machine n listens on port {@code FIRST_PORT + n}. */
  public static final int FIRST_PORT = 10_000;

  static final long RETRY_NANOS = 50_000_000;

  private record Link(int from, int to) {}

  private final Simulation simulation;
  private final Set<Link> cut = new HashSet<>();
  private final Set<Integer> withoutPower = new HashSet<>();
  private final Map<Integer, SimulatedServerSocket> listeners = new HashMap<>();
  private long maxLatencyNanos = 200_000;
  private int slowPer1000;

  SimulatedConnections(Simulation simulation) {
    this.simulation = simulation;
  }

  /**
   * Sets the latency of the network. A delivery normally takes a random time of up to {@code
   * maxNanos}. Of 1,000 deliveries, about {@code slowDeliveriesPer1000} take up to a thousand times
   * longer.
   */
  public void setLatency(long maxNanos, int slowDeliveriesPer1000) {
    maxLatencyNanos = maxNanos;
    slowPer1000 = slowDeliveriesPer1000;
  }

  /**
   * Cuts the link from machine {@code from} to machine {@code to}. The opposite direction is not
   * affected.
   */
  public void cut(int from, int to) {
    simulation.trace("cut", 100L * from + to);
    cut.add(new Link(from, to));
  }

  /** Makes all links work again. */
  public void heal() {
    simulation.trace("heal", cut.size());
    cut.clear();
  }

  /**
   * Turns the power of a machine on or off. A machine without power sends and receives nothing, so
   * its peers get no answers and do not see its connections close.
   */
  public void setPower(int machine, boolean on) {
    if (on) {
      withoutPower.remove(machine);
    } else {
      withoutPower.add(machine);
    }
  }

  /** Returns whether a packet can currently get from machine {@code from} to machine {@code to}. */
  public boolean delivers(int from, int to) {
    return !withoutPower.contains(from)
        && !withoutPower.contains(to)
        && (cut.isEmpty() || !cut.contains(new Link(from, to)));
  }

  long latency() {
    long max = maxLatencyNanos;
    if (slowPer1000 > 0 && simulation.random().nextInt(1000) < slowPer1000) {
      max *= 1L + simulation.random().nextInt(1000);
    }
    return 1 + (long) (simulation.random().nextDouble() * max);
  }

  void listen(int port, SimulatedServerSocket listener) {
    listeners.put(port, listener);
  }

  void stopListening(int port, SimulatedServerSocket listener) {
    listeners.remove(port, listener);
  }

  @Nullable SimulatedServerSocket listener(int port) {
    return listeners.get(port);
  }

  void processEnded(SimulatedProcess process) {
    listeners.values().removeIf(listener -> listener.process == process);
    List<SimulatedSocket> open = new ArrayList<>(process.sockets);
    open.forEach(SimulatedSocket::close);
  }
}
