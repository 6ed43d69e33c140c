package toystore.db.log;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member of a group that shares a replicated log.
 *
 * @param name a name that is unique in the group
 * @param id a number that is unique in the group. The member with the highest id becomes the leader
 *     if it is alive and up to date
 * @param port the port on which this member receives messages from other members
 */
public record Member(String name, int id, String host, int port) {

  boolean isNamed(@Nullable String other) {
    return name.equals(other);
  }

  /** Returns the given members without this member. */
  public List<Member> others(Collection<Member> members) {
    return members.stream().filter(member -> !member.isNamed(name)).toList();
  }

  /** Returns the member with the given name, or null if no member has this name. */
  public static @Nullable Member named(@Nullable String name, Collection<Member> members) {
    return members.stream().filter(member -> member.isNamed(name)).findFirst().orElse(null);
  }
}
