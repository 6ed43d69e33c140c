package toystore.runtime.logs;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import toystore.settings.LogFileSettings;

/**
 * The output of a process, spread over several rotated log files. The newest output is in the file
 * {@code NODE.log}. Older output is in files such as {@code NODE.log.6553600}.
 *
 * <p>An <em>offset</em> is the position of a byte in the whole output of the process, counted
 * across all files. So an offset remains valid when the files are rotated. The number in the name
 * of an older file is the offset of that file's first byte.
 */
public record RotatedLog(Path newest) {
  /**
   * Matches the offset at the end of an older file's name: 0, or a number with at least four
   * digits. A file is rotated only when it is full, and a full file has at least 8,192 bytes. So
   * every offset except 0 has at least four digits. The pattern deliberately does not match the
   * small numbers that logrotate appends, as in {@code NODE.log.1}.
   */
  private static final Pattern NUMBER = Pattern.compile("\\.(0|\\d{4,18})");

  /** One log file, and the range of offsets {@code [start, end)} that it contains. */
  private record Part(Path file, long start, long end) {}

  /** Returns all files except the newest one, oldest first. */
  private List<Path> older() throws IOException {
    Path directory = newest.toAbsolutePath().getParent();
    if (directory == null || !Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> start(file) >= 0)
          .sorted(Comparator.comparingLong(this::start))
          .toList();
    }
  }

  /**
   * Returns the offset in the name of an older file, or -1 if the file is not an older file of this
   * log.
   */
  private long start(Path file) {
    String name = String.valueOf(file.getFileName());
    String prefix = String.valueOf(newest.getFileName());
    Matcher number =
        NUMBER.matcher(name).region(Math.min(prefix.length(), name.length()), name.length());
    return name.startsWith(prefix) && number.matches() ? Long.parseLong(number.group(1)) : -1;
  }

  private static long size(Path file) throws IOException {
    try {
      return Files.size(file);
    } catch (NoSuchFileException _) {
      return 0;
    }
  }

  /** Returns all files with their offsets, from the oldest to the newest. */
  private List<Part> parts() throws IOException {
    while (true) {
      List<Path> before = older();
      // Measure the newest file first. If it already has content, the process has stopped writing
      // to the older files, so their sizes are final.
      long newestSize = size(newest);
      List<Part> parts = new ArrayList<>();
      long end = 0;
      for (Path file : before) {
        end = start(file) + size(file);
        parts.add(new Part(file, start(file), end));
      }
      parts.add(new Part(newest, end, end + newestSize));
      if (older().equals(before)) {
        return parts;
      }
    }
  }

  /** Returns the offset of the oldest byte that still exists. */
  public long start() throws IOException {
    return parts().getFirst().start();
  }

  /** Returns the offset at which the newest file begins. */
  public long newestStart() throws IOException {
    return parts().getLast().start();
  }

  /** Returns the offset after the newest byte. */
  public long end() throws IOException {
    return parts().getLast().end();
  }

  /**
   * Reads output from an offset on. If the output at this offset no longer exists, the result
   * begins with the oldest output that exists.
   *
   * @return at most {@code limit} bytes; empty if there is no output after the offset
   */
  public Section read(long from, int limit) throws IOException {
    while (true) {
      List<Path> before = older();
      try {
        Section section = read(parts(), from, limit);
        if (older().equals(before)) {
          return section;
        }
      } catch (EOFException | NoSuchFileException e) {
        if (older().equals(before)) {
          throw e;
        }
      }
      // The files were rotated during the read, so the bytes may have come from the wrong file.
      // Retry.
    }
  }

  private static Section read(List<Part> parts, long from, int limit) throws IOException {
    long start = Math.max(from, parts.getFirst().start());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (Part part : parts) {
      long next = start + bytes.size();
      int length = (int) Math.min(limit - bytes.size(), part.end() - next);
      if (length > 0) {
        try (InputStream file = Files.newInputStream(part.file())) {
          file.skipNBytes(next - part.start());
          bytes.writeBytes(file.readNBytes(length));
        }
      }
    }
    return new Section(start, bytes.toByteArray());
  }

  /** A chunk of the output, and the offset at which it begins. */
  public record Section(long start, byte[] bytes) {}

  /** Returns whether the newest file has reached the size at which it is rotated. */
  boolean isFull(LogFileSettings settings) throws IOException {
    return size(newest) >= settings.fileBytes();
  }

  /**
   * Rotates the newest file by renaming it, if it is full. Call this only while no process is
   * writing to the file.
   */
  public void rotateBeforeStart(LogFileSettings settings) throws IOException {
    if (isFull(settings)) {
      rename();
      deleteOldest(settings);
    }
  }

  /**
   * Rotates the newest file if it is full, by copying it to an older file and then truncating it.
   * Use this for a running program that keeps appending to the newest file and cannot rotate that
   * file itself. Lines that the program writes between the copy and the truncation are lost.
   */
  public void rotateByCopy(LogFileSettings settings) throws IOException {
    if (isFull(settings)) {
      long start = parts().getLast().start();
      Files.copy(newest, next(), StandardCopyOption.REPLACE_EXISTING);
      Files.move(next(), older(start), StandardCopyOption.ATOMIC_MOVE);
      Files.newOutputStream(newest, StandardOpenOption.TRUNCATE_EXISTING).close();
      deleteOldest(settings);
    }
  }

  /** Returns the path of the older file that begins at this offset. */
  private Path older(long start) {
    return newest.resolveSibling(newest.getFileName() + "." + start);
  }

  private Path next() {
    return newest.resolveSibling(newest.getFileName() + ".next");
  }

  /** Creates the empty file that {@link #replaceNewest} turns into the newest file. */
  Path createNext() throws IOException {
    Files.deleteIfExists(next());
    return Files.createFile(next());
  }

  /**
   * Renames the newest file to an older file, and replaces it with the file from {@link
   * #createNext}.
   */
  void replaceNewest() throws IOException {
    rename();
    Files.move(next(), newest, StandardCopyOption.ATOMIC_MOVE);
  }

  private void rename() throws IOException {
    if (Files.exists(newest)) {
      Files.move(newest, older(parts().getLast().start()));
    }
  }

  /**
   * Deletes the oldest files, so that the total size stays within the limit even when the newest
   * file has become full.
   */
  void deleteOldest(LogFileSettings settings) throws IOException {
    List<Part> parts = parts();
    long kept = settings.maxBytes() - settings.fileBytes();
    for (Part part : parts.subList(0, parts.size() - 1)) {
      if (parts.getLast().start() - part.start() > kept) {
        Files.deleteIfExists(part.file());
      }
    }
  }

  /** Deletes all files of this log. */
  public void delete() throws IOException {
    for (Path file : older()) {
      Files.deleteIfExists(file);
    }
    Files.deleteIfExists(next());
    Files.deleteIfExists(newest);
  }
}
