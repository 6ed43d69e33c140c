package toystore.db.raft.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;

/**
 * The text form of lists of members, in files and messages. Each list begins with the line {@code
 * list TERM INDEX}. A line {@code ID NAME HOST PORT} follows for each member.
 */
public final class MemberListCodec {
  private static final String LIST = "list";

  private MemberListCodec() {}

  public static String encode(MemberHistory history) {
    StringBuilder text = new StringBuilder();
    for (MemberList list : history.lists()) {
      LogPosition position = list.position();
      append(text, LIST, position.term(), position.index());
      for (Member member : list.members()) {
        append(text, member.id(), member.name(), member.host(), member.port());
      }
    }
    return text.toString();
  }

  private static void append(StringBuilder text, Object... words) {
    for (Object word : words) {
      text.append(word).append(' ');
    }
    text.setCharAt(text.length() - 1, '\n');
  }

  /** Encodes this list as a Raft log entry at the list's position. */
  static LogEntry write(MemberList list) {
    return LogEntry.ofMembers(
        list.position().term(),
        list.position().index(),
        encode(new MemberHistory(List.of(list))).getBytes(UTF_8));
  }

  /**
   * Decodes the member list that a Raft log entry contains.
   *
   * @throws IOException unless the entry contains exactly one list, which has at least one member
   *     and the position of the entry
   */
  public static MemberList read(LogEntry entry) throws IOException {
    List<MemberList> lists = decode(new String(entry.command(), UTF_8)).lists();
    MemberList list = lists.getFirst();
    if (lists.size() != 1
        || !list.isKnown()
        || !list.position().equals(new LogPosition(entry.term(), entry.index()))) {
      throw new IOException("entry " + entry.index() + " does not contain its list of members");
    }
    return list;
  }

  /**
   * Decodes the lists in a text.
   *
   * @throws IOException if the text does not contain lists of members
   */
  public static MemberHistory decode(String text) throws IOException {
    List<MemberList> lists = new ArrayList<>();
    LogPosition position = null;
    List<Member> members = new ArrayList<>();
    try {
      for (String line : text.lines().toList()) {
        String[] words = line.split(" ", -1);
        if (words.length == 3 && words[0].equals(LIST)) {
          if (position != null) {
            lists.add(new MemberList(position, members));
          }
          position = new LogPosition(Long.parseLong(words[1]), Long.parseLong(words[2]));
          members = new ArrayList<>();
        } else if (words.length == 4 && position != null) {
          members.add(
              new Member(
                  words[1], Integer.parseInt(words[0]), words[2], Integer.parseInt(words[3])));
        } else {
          throw new IOException("a list of members contains an unknown line");
        }
      }
      if (position == null) {
        throw new IOException("a text contains no list of members");
      }
      lists.add(new MemberList(position, members));
      return new MemberHistory(lists);
    } catch (IllegalArgumentException e) {
      throw new IOException("a list of members is invalid", e);
    }
  }
}
