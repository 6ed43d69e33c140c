package toystore.tests.support.disk;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import org.jspecify.annotations.Nullable;

/**
 * A path on a {@link SimulatedDisk}.
 *
 * @param path a path with the same text in the default file system. It is used only for operations
 *     on the text of the path, such as {@code resolve}, so the real disk is never accessed
 */
record SimulatedPath(SimulatedFileSystem fileSystem, Path path) implements Path {
  private SimulatedPath of(Path other) {
    return new SimulatedPath(fileSystem, other);
  }

  private @Nullable SimulatedPath ofNullable(@Nullable Path other) {
    return other == null ? null : of(other);
  }

  private static Path unwrapped(Path other) {
    return other instanceof SimulatedPath simulated ? simulated.path : other;
  }

  @Override
  public FileSystem getFileSystem() {
    return fileSystem;
  }

  @Override
  public boolean isAbsolute() {
    return path.isAbsolute();
  }

  @Override
  public @Nullable Path getRoot() {
    return ofNullable(path.getRoot());
  }

  @Override
  public @Nullable Path getFileName() {
    return ofNullable(path.getFileName());
  }

  @Override
  public @Nullable Path getParent() {
    return ofNullable(path.getParent());
  }

  @Override
  public int getNameCount() {
    return path.getNameCount();
  }

  @Override
  public Path getName(int index) {
    return of(path.getName(index));
  }

  @Override
  public Path subpath(int beginIndex, int endIndex) {
    return of(path.subpath(beginIndex, endIndex));
  }

  @Override
  public boolean startsWith(Path other) {
    return path.startsWith(unwrapped(other));
  }

  @Override
  public boolean endsWith(Path other) {
    return path.endsWith(unwrapped(other));
  }

  @Override
  public Path normalize() {
    return of(path.normalize());
  }

  @Override
  public Path resolve(Path other) {
    return of(path.resolve(unwrapped(other)));
  }

  @Override
  public Path relativize(Path other) {
    return of(path.relativize(unwrapped(other)));
  }

  @Override
  public URI toUri() {
    return URI.create(SimulatedFileSystem.SCHEME + ":" + path);
  }

  @Override
  public Path toAbsolutePath() {
    return of(path.toAbsolutePath());
  }

  @Override
  public Path toRealPath(LinkOption... options) {
    return toAbsolutePath();
  }

  @Override
  public File toFile() {
    throw new UnsupportedOperationException("the file exists only in memory");
  }

  @Override
  public WatchKey register(
      WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers)
      throws IOException {
    throw new UnsupportedOperationException("a simulated disk reports no events");
  }

  @Override
  public int compareTo(Path other) {
    return path.compareTo(unwrapped(other));
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
