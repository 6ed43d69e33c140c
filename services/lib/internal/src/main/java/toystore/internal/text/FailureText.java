package toystore.internal.text;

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
import toystore.internal.codec.JacksonCalls.MalformedDataException;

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
    if (e instanceof ConnectException) {
      return "nothing listens at this address";
    } else if (e instanceof HttpTimeoutException || e instanceof SocketTimeoutException) {
      return "no answer in time";
    } else if (e instanceof UnknownHostException) {
      return "the name of the host cannot be resolved";
    } else if (e instanceof ClosedByInterruptException) {
      return "interrupted";
    } else if (e instanceof SSLException) {
      return encryptionReason(e);
    } else if (e instanceof SocketException || e instanceof ClosedChannelException) {
      return "the connection was lost";
    } else if (e instanceof NoSuchFileException) {
      return "there is no such file";
    } else if (e instanceof AccessDeniedException) {
      return "permission denied";
    } else if (e instanceof FileAlreadyExistsException) {
      return "the path is a file, not a directory";
    } else if (e instanceof FileSystemException file) {
      return systemReason(file.getReason());
    } else if (e instanceof FileNotFoundException file) {
      return systemReason(splitMessage(file, 2));
    } else if (e instanceof MalformedDataException) {
      return "the content is not valid JSON";
    } else if (e instanceof CharacterCodingException) {
      return "the content is not UTF-8 text";
    } else if (e instanceof EOFException) {
      return "the data ended too early";
    } else if ((e instanceof UncheckedIOException
            || e instanceof ExecutionException
            || e instanceof CompletionException)
        && e.getCause() != null) {
      return reason(e.getCause());
    }
    return isForUsers(e) ? firstLine(e) : UNEXPECTED;
  }

  private static String encryptionReason(Throwable e) {
    if (hasCause(e, CertificateExpiredException.class)) {
      return "its certificate has expired";
    }
    return hasCause(e, CertificateNotYetValidException.class)
        ? "its certificate is not valid yet, or a clock is wrong"
        : "the encrypted connection was refused, or a certificate is invalid";
  }

  /**
   * Returns whether the failure occurred because this process rejected the peer's certificate. In
   * that case, this process has sent no request.
   */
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
    String path = null;
    if (e instanceof FileSystemException file) {
      path = file.getFile();
    } else if (e instanceof FileNotFoundException file) {
      path = splitMessage(file, 1);
    }
    return path == null ? reason(e) : path + ": " + reason(e);
  }

  /**
   * Returns whether {@link #reason} has a specific description for this failure. If it has none,
   * the failure indicates a defect in the program.
   */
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
