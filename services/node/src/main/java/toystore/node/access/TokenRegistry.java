package toystore.node.access;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.tls.AccessToken;
import toystore.tls.TokenFile;

/**
 * The access tokens that are valid now. An operator can add and revoke tokens while the node runs:
 * the change takes effect within a second.
 */
final class TokenRegistry {
  private static final System.Logger LOG = System.getLogger(TokenRegistry.class.getName());
  private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

  /** The time of change of a file that does not exist. */
  private static final FileTime ABSENT = FileTime.fromMillis(0);

  /** The content of the file at one time, by the hash of the secret. */
  private record Content(@Nullable FileTime changed, Map<String, AccessToken> tokens) {}

  private final TokenFile file;
  private volatile long nextCheck = System.nanoTime();
  private volatile Content content = new Content(null, Map.of());

  /** Why the file could last not be opened, so that the log does not repeat the reason. */
  private volatile String reason = "";

  TokenRegistry(TokenFile file) {
    this.file = file;
  }

  /** The token with this secret, or null if there is none. */
  @Nullable AccessToken find(String secret) {
    if (System.nanoTime() - nextCheck >= 0) {
      check();
    }
    // The time that this look-up takes depends on the hash only, and so reveals no secret.
    return content.tokens().get(AccessToken.hash(secret));
  }

  /** Other requests wait for the check, because the content may be empty or long outdated. */
  private synchronized void check() {
    if (System.nanoTime() - nextCheck >= 0) {
      useChangedFile();
      nextCheck = System.nanoTime() + CHECK_NANOS;
    }
  }

  /** Reads the file again if it has changed. */
  void useChangedFile() {
    FileTime changed = changeTime(file.path());
    if (changed.equals(content.changed())) {
      return;
    }
    Map<String, AccessToken> tokens = new HashMap<>();
    try {
      for (AccessToken token : file.read()) {
        tokens.put(token.hash(), token);
      }
    } catch (FileSystemException e) {
      // For example, the file belongs to root. The next check reads it again, because a new owner
      // does not change the modification time.
      String now = String.valueOf(e.getMessage());
      if (!now.equals(reason)) {
        reason = now;
        LOG.log(Level.WARNING, "the changed access tokens are not used: {0}", e.toString());
      }
      return;
    } catch (IOException e) {
      // A revoked token must not stay valid because another line is damaged.
      LOG.log(Level.WARNING, "no access token is valid: {0}", e.getMessage());
      tokens.clear();
    }
    reason = "";
    content = new Content(changed, Map.copyOf(tokens));
  }

  private static FileTime changeTime(Path path) {
    try {
      return Files.getLastModifiedTime(path);
    } catch (IOException _) {
      return ABSENT;
    }
  }
}
