package toystore.internal.message;

import java.util.List;

/**
 * The voting members of a group, of which a majority is needed to commit.
 *
 * @param members the names of the members, ordered by id. Empty if the answering node does not know
 *     them yet
 */
public record GroupMembers(List<String> members) {
  public GroupMembers {
    members = List.copyOf(members);
  }
}
