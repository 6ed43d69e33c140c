package toystore.protocol.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Describes failures as text for users. The text contains no names of Java classes, and no messages
 * of the Java libraries except reasons that the operating system gives.
 */
public final class FailureText {
  private static final String UNEXPECTED = "an unexpected error occurred";

  /** The message of a {@link FileNotFoundException}: a path and a reason. */
  private static final Pattern PATH_AND_REASON = Pattern.compile("(.*) \\(([^()]+)\\)");

  /** The message of an exception if a {@link ProcessBuilder} cannot start a program. */
  private static final Pattern PROGRAM_AND_REASON =
      Pattern.compile("Cannot run program \"(.*?)\".*\\(([^()]+)\\)");

  private FailureText() {}

  /** Describes in one line why an operation failed, without the path of the file concerned. */
  public static String reason(Throwable e) {
    return switch (e) {
      case ConnectException _ -> "nothing listens at this address";
      case HttpTimeoutException _ -> "no answer in time";
      case SocketTimeoutException _ -> "no answer in time";
      case UnknownHostException _ -> "the name of the host cannot be resolved";
      case ClosedByInterruptException _ -> "interrupted";
      case SSLException _ when hasCause(e, CertificateExpiredException.class) ->
          "its certificate has expired";
      case SSLException _ when hasCause(e, CertificateNotYetValidException.class) ->
          "its certificate is not valid yet, or a clock is wrong";
      case SSLException _ -> "the encrypted connection was refused, or a certificate is invalid";
      case SocketException _, ClosedChannelException _ -> "the connection was lost";
      case NoSuchFileException _ -> "there is no such file";
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException _ -> "the path is a file, not a directory";
      case FileSystemException file -> systemReason(file.getReason());
      case FileNotFoundException file -> systemReason(splitMessage(file, 2));
      case JsonProcessingException _ -> "the content is not valid JSON";
      case CharacterCodingException _ -> "the content is not UTF-8 text";
      case EOFException _ -> "the data ended too early";
      case UncheckedIOException _, ExecutionException _, CompletionException _
          when e.getCause() != null ->
          reason(e.getCause());
      default -> isForUsers(e) ? firstLine(e) : UNEXPECTED;
    };
  }

  /** Whether this side has refused the certificate of the other side, and so has sent nothing. */
  public static boolean isRefusedCertificate(Throwable e) {
    return hasCause(e, CertificateException.class);
  }

  private static boolean hasCause(Throwable e, Class<? extends Throwable> type) {
    return type.isInstance(e) || (e.getCause() != null && hasCause(e.getCause(), type));
  }

  /** Like {@link #reason}, but begins with the path of the file if the exception names a file. */
  public static String reasonWithPath(Throwable e) {
    if (e instanceof UncheckedIOException && e.getCause() != null) {
      return reasonWithPath(e.getCause());
    }
    String path =
        switch (e) {
          case FileSystemException file -> file.getFile();
          case FileNotFoundException file -> splitMessage(file, 1);
          default -> null;
        };
    return path == null ? reason(e) : path + ": " + reason(e);
  }

  /** Whether {@link #reason} can tell a user what happened. Otherwise, the program has a defect. */
  public static boolean isExpected(Throwable e) {
    return !reason(e).equals(UNEXPECTED);
  }

  /**
   * Whether the message of an exception was written for users. The message of a plain {@link
   * IOException} comes either from this project or from the operating system.
   */
  private static boolean isForUsers(Throwable e) {
    String message = e.getMessage();
    return message != null
        && !message.isBlank()
        && (e.getClass().equals(IOException.class)
            || e.getClass().getName().startsWith("toystore."));
  }

  private static String firstLine(Throwable e) {
    String message = String.valueOf(e.getMessage());
    Matcher program = PROGRAM_AND_REASON.matcher(message);
    if (program.matches()) {
      return program.group(1) + " cannot be started: " + systemReason(program.group(2));
    }
    String line = message.lines().findFirst().orElse(message);
    return e.getClass().equals(IOException.class) ? systemReason(line) : line;
  }

  private static @Nullable String splitMessage(FileNotFoundException e, int part) {
    Matcher parts = PATH_AND_REASON.matcher(String.valueOf(e.getMessage()));
    return parts.matches() ? parts.group(part) : null;
  }

  /**
   * Converts a reason that the operating system gives, such as "No space left on device", for use
   * inside a sentence.
   */
  private static String systemReason(@Nullable String reason) {
    if (reason == null || reason.isBlank()) {
      return "the file cannot be used";
    }
    boolean sentence = reason.length() > 1 && Character.isLowerCase(reason.charAt(1));
    return sentence
        ? reason.substring(0, 1).toLowerCase(Locale.ROOT) + reason.substring(1)
        : reason;
  }
}
