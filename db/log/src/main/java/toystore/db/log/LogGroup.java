package toystore.db.log;

import java.util.List;
import java.util.UUID;

/**
 * A group of members that share one replicated log, as one of the members sees the group.
 *
 * @param id the id of the group, which is the same on all members
 * @param self the member that runs in this process
 * @param members all members of the group according to the settings, including {@code self}
 * @param changed whether a member was added or removed since the group was created. If so, a member
 *     may start even if its log files list other members than its settings, because it may have
 *     been down during the change
 */
public record LogGroup(UUID id, Member self, List<Member> members, boolean changed) {
  public LogGroup {
    members = List.copyOf(members);
  }

  /** Creates a group whose membership has never changed. */
  public LogGroup(UUID id, Member self, List<Member> members) {
    this(id, self, members, false);
  }

  /** Whether {@code self} is the only member of the group. */
  public boolean hasOneMember() {
    return members.size() == 1;
  }
}
