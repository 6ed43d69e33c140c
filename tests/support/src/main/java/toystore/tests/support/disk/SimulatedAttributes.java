package toystore.tests.support.disk;

import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/**
 * The attributes of a file or directory on a {@link SimulatedDisk}. The disk has no clock, so all
 * timestamps are the epoch.
 */
record SimulatedAttributes(long size, boolean isDirectory, Path fileKey)
    implements BasicFileAttributes {
  private static final FileTime START = FileTime.fromMillis(0);

  @Override
  public FileTime lastModifiedTime() {
    return START;
  }

  @Override
  public FileTime lastAccessTime() {
    return START;
  }

  @Override
  public FileTime creationTime() {
    return START;
  }

  @Override
  public boolean isRegularFile() {
    return !isDirectory;
  }

  @Override
  public boolean isSymbolicLink() {
    return false;
  }

  @Override
  public boolean isOther() {
    return false;
  }
}
