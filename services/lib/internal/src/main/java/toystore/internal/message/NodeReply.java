package toystore.internal.message;

import org.jspecify.annotations.Nullable;

/**
 * The response of a node to a request from another process.
 *
 * @param status the HTTP status
 * @param leader the leader of the group, if the responding node is not the leader but knows the
 *     leader; otherwise null
 */
public record NodeReply(int status, byte[] body, @Nullable String leader) {
  public boolean ok() {
    return status == 200;
  }
}
