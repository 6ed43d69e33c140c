package toystore.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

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
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;

class FailureTextTest {
  private static Stream<Arguments> failures() {
    return Stream.of(
        arguments(new ConnectException("Connection refused"), "nothing listens at this address"),
        arguments(new SocketException("Connection reset"), "the connection was lost"),
        arguments(new ClosedChannelException(), "the connection was lost"),
        arguments(new ClosedByInterruptException(), "interrupted"),
        arguments(new HttpTimeoutException("request timed out"), "no answer in time"),
        arguments(new SocketTimeoutException("Read timed out"), "no answer in time"),
        arguments(new UnknownHostException("x"), "the name of the host cannot be resolved"),
        arguments(new EOFException(), "the data ended too early"),
        arguments(new MalformedInputException(1), "the content is not UTF-8 text"),
        arguments(
            catchThrowable(() -> Json.tree(new byte[] {'}'})), "the content is not valid JSON"),
        arguments(new IOException("No space left on device"), "no space left on device"),
        arguments(
            new ExecutionException(new CompletionException(new IOException("Broken pipe"))),
            "broken pipe"),
        arguments(new ApiException(409, "not enough in stock"), "not enough in stock"),
        arguments(new IllegalStateException("Illegal"), "an unexpected error occurred"),
        arguments(new NullPointerException(), "an unexpected error occurred"));
  }

  @ParameterizedTest
  @DisplayName("A failure is described without the names and messages of Java")
  @MethodSource("failures")
  void failureIsDescribedInPlainWords(Exception failure, String text) {
    assertThat(FailureText.reason(failure)).isEqualTo(text);
    assertThat(FailureText.reasonWithPath(failure)).isEqualTo(text);
    assertThat(FailureText.isExpected(failure)).isNotEqualTo(text.contains("unexpected"));
  }

  private static Stream<Arguments> fileFailures() {
    return Stream.of(
        arguments(new NoSuchFileException("/data/x"), "there is no such file"),
        arguments(new AccessDeniedException("/data/x"), "permission denied"),
        arguments(
            new FileSystemException("/data/x", null, "No space left on device"),
            "no space left on device"),
        arguments(new FileSystemException("/data/x"), "the file cannot be used"),
        arguments(new FileNotFoundException("/data/x (Permission denied)"), "permission denied"));
  }

  @ParameterizedTest
  @DisplayName("A failure of a file is described with the path of the file")
  @MethodSource("fileFailures")
  void failureOfAFileNamesItsPath(IOException failure, String text) {
    assertThat(FailureText.reason(failure)).isEqualTo(text);
    assertThat(FailureText.reasonWithPath(new UncheckedIOException(failure)))
        .isEqualTo("/data/x: " + text);
  }

  @Test
  @DisplayName("If a program cannot be started, the program is named")
  void missingProgramIsNamed() {
    IOException failure = null;
    try {
      new ProcessBuilder("/no/such/program").start();
    } catch (IOException e) {
      failure = e;
    }

    assertThat(FailureText.reason(java.util.Objects.requireNonNull(failure)))
        .contains("/no/such/program")
        .doesNotContain("Exception");
  }
}
