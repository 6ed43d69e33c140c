package toystore.node.rpc;

/**
 * A node of a group to which a {@link LeaderClient} can send calls. Targets are compared by
 * identity.
 */
final class GroupTarget {
  private final String name;
  private final String url;

  GroupTarget(String name, String url) {
    this.name = name;
    this.url = url;
  }

  String name() {
    return name;
  }

  String url() {
    return url;
  }
}
