package toystore.lab.faults;

import java.util.List;
import java.util.stream.Stream;

/**
 * A partition, a delay or a packet loss in some directions of the network between nodes.
 *
 * @param description for example "order-3 is cut off from order-1 and order-2"
 */
public record NetworkFault(
    FaultyNetwork network,
    String description,
    List<Direction> directions,
    LinkConditions conditions)
    implements Fault {
  /** The direction from one node to another node. */
  public record Direction(String from, String to) {}

  public NetworkFault {
    directions = List.copyOf(directions);
  }

  /**
   * Returns a fault that affects all bytes between the node and the other nodes, in both
   * directions.
   */
  public static NetworkFault bothWays(
      FaultyNetwork network, String node, List<String> others, LinkConditions conditions) {
    return new NetworkFault(
        network,
        conditions.cut()
            ? node
                + " is cut off from "
                + inWords(node, others)
                + conditions.describeDelayAfterCut()
            : links("of " + node + " with " + inWords(node, others), conditions),
        except(node, others)
            .flatMap(other -> Stream.of(new Direction(node, other), new Direction(other, node)))
            .toList(),
        conditions);
  }

  /**
   * Returns a fault that affects the bytes from the node to the other nodes. Bytes from the other
   * nodes still arrive.
   */
  public static NetworkFault outgoing(
      FaultyNetwork network, String node, List<String> others, LinkConditions conditions) {
    return new NetworkFault(
        network,
        links("from " + node + " to " + inWords(node, others), conditions),
        except(node, others).map(other -> new Direction(node, other)).toList(),
        conditions);
  }

  /**
   * Returns a fault that affects the bytes from the other nodes to the node. Bytes from the node
   * still arrive.
   */
  public static NetworkFault incoming(
      FaultyNetwork network, String node, List<String> others, LinkConditions conditions) {
    return new NetworkFault(
        network,
        links("from " + inWords(node, others) + " to " + node, conditions),
        except(node, others).map(other -> new Direction(other, node)).toList(),
        conditions);
  }

  private static String links(String which, LinkConditions conditions) {
    return "the links " + which + " are " + conditions.inWords();
  }

  private static Stream<String> except(String node, List<String> nodes) {
    return nodes.stream().filter(other -> !other.equals(node));
  }

  private static String inWords(String node, List<String> others) {
    return NodeNames.inWords(except(node, others).toList());
  }

  @Override
  public void inject() {
    apply(conditions);
  }

  @Override
  public void heal() {
    apply(LinkConditions.NORMAL);
  }

  private void apply(LinkConditions next) {
    directions.forEach(direction -> network.set(direction.from, direction.to, next));
  }
}
