package toystore.db.raft.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.DurableFiles;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.MemberListCodec;

/**
 * The file that stores the members of the group to which a Raft log belongs. If only the settings
 * listed the members, an edit of the settings could split a group into two groups that both
 * continue the same log. The file contains text with a checksum. Each write replaces the whole file
 * atomically.
 */
public final class MembersFile {
  public static final String NAME = "raft-members";

  private final Path file;

  public MembersFile(Path directory) {
    this.file = directory.resolve(NAME);
  }

  public boolean exists() {
    return StoredFiles.exists(file);
  }

  /**
   * Reads the file and verifies its checksum.
   *
   * @throws IOException if the file is damaged
   * @throws toystore.db.log.LogStorageException if the file cannot be read
   */
  public MemberHistory read() throws IOException {
    String content = StoredFiles.text(file);
    int end = content.lastIndexOf(VoteFile.CHECKSUM);
    if (end < 0 || !VoteFile.withChecksum(content.substring(0, end)).equals(content)) {
      throw new IOException(file + " is damaged");
    }
    return MemberListCodec.decode(content.substring(0, end));
  }

  /** Writes the members; they are durable when this method returns. */
  public void write(MemberHistory members) throws IOException {
    DurableFiles.replace(
        file, VoteFile.withChecksum(MemberListCodec.encode(members)).getBytes(UTF_8));
  }
}
