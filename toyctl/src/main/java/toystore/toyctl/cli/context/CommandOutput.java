package toystore.toyctl.cli.context;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.productfile.CsvForm;
import toystore.runtime.logs.CLibrary;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Prints the output of a command in the requested format. The formats "for people" are table and
 * wide. The formats "for programs" are JSON, YAML and CSV.
 *
 * <p>If the user requests JSON, each line of the standard error stream is a JSON object too.
 */
public final class CommandOutput {
  /**
   * The escape sequence that moves the cursor to the first line and clears the screen (ECMA-48).
   */
  private static final String CLEAR_SCREEN = "\u001b[H\u001b[J";

  /**
   * The Unicode byte order mark. Excel reads a CSV file as UTF-8 only if the file begins with it.
   */
  private static final char BYTE_ORDER_MARK = '\ufeff';

  private final GlobalOptions options;
  private final PrintWriter out;
  private final PrintWriter err;
  private final ProgressLine progressLine;
  private final Set<String> printedWarnings = ConcurrentHashMap.newKeySet();
  private boolean replacesScreen;
  private boolean hasPrinted;

  CommandOutput(GlobalOptions options, PrintWriter out, PrintWriter err) {
    this.options = options;
    this.out = out;
    this.err = err;
    this.progressLine = new ProgressLine(err);
  }

  private boolean isJson() {
    return options.output == OutputFormat.JSON;
  }

  public boolean isCsv() {
    return options.output == OutputFormat.CSV || options.output == OutputFormat.SEMICOLON;
  }

  public CsvForm csvForm() {
    return options.output == OutputFormat.SEMICOLON ? CsvForm.SEMICOLONS : CsvForm.COMMAS;
  }

  /** Returns whether the output format is table or wide. */
  public boolean isForPeople() {
    return options.output.isForPeople();
  }

  public boolean isQuiet() {
    return options.quiet;
  }

  /** Whether tables should have additional columns. */
  public boolean isWide() {
    return options.output == OutputFormat.WIDE;
  }

  /** Whether the user requested neither a format for programs nor quiet output. */
  public boolean isVerbose() {
    return !options.quiet && options.output.isForPeople();
  }

  /** Shows on a terminal that a command is still running, until {@link #endProgress} is called. */
  public void startProgress(String command) {
    if (isVerbose() && !isDumbTerminal()) {
      progressLine.start(command);
    }
  }

  /**
   * Sets the supplier of a text that says what the command has done so far. The progress line shows
   * this text on a terminal.
   */
  public void describeProgress(Supplier<String> done) {
    progressLine.describe(done);
  }

  public void endProgress() {
    progressLine.end();
  }

  /**
   * Asks the user a yes-or-no question, if the command runs on a terminal.
   *
   * @param withoutQuestion a command that does the same without asking. It is suggested if the
   *     question cannot be asked
   * @return whether the user answered yes. If the input is not a terminal, as in a script, nothing
   *     is asked and the result is true
   * @throws ToyctlException if the input is a terminal but the output is not, so that the user
   *     would not see the question
   */
  public boolean confirm(String question, String withoutQuestion)
      throws IOException, InterruptedException {
    Console terminal = ProgressLine.terminal();
    if (terminal == null) {
      if (isInputTerminal()) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "no confirmation",
            "the output is not a terminal, so this question cannot be asked: " + question,
            withoutQuestion);
      }
      return true;
    }
    progressLine.end();
    String answer = terminal.readLine("%s [y/N] ", question);
    return answer != null && answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
  }

  /** Returns whether input and output are a terminal, so that {@link #confirm} can ask the user. */
  public boolean canAsk() {
    return ProgressLine.terminal() != null;
  }

  /**
   * Returns whether the standard input is a terminal. A shell performs the test, because Java can
   * only test input and output together.
   */
  private static boolean isInputTerminal() throws IOException, InterruptedException {
    return new ProcessBuilder("/bin/sh", "-c", "test -t 0").inheritIO().start().waitFor() == 0;
  }

  /** Prints a line of text, unless the user requested a format for programs or quiet output. */
  public void say(String text) {
    if (isVerbose()) {
      print(completeCommands(text));
    }
  }

  private void print(String text) {
    progressLine.erase();
    if (replacesScreen) {
      out.print(CLEAR_SCREEN);
      replacesScreen = false;
    }
    if (!hasPrinted
        && options.output == OutputFormat.SEMICOLON
        && ProgressLine.terminal() == null) {
      out.print(BYTE_ORDER_MARK);
    }
    hasPrinted = true;
    out.println(text);
  }

  /** Prints the progress of a long command, unless the user requested quiet output. */
  public void progress(String text) {
    if (!options.quiet) {
      if (options.output.isForPeople()) {
        say(text);
      } else {
        message("progress", completeCommands(text));
      }
    }
  }

  /**
   * Prints data like {@link #data}. If the text suggests toyctl commands, this method adds the
   * options that select the user's store, such as {@code --data}, to each of them. The text must
   * not contain strings from the store's clients, because a string that looks like a toyctl command
   * would be changed too.
   */
  public void diagnosis(Object data, Supplier<String> text) {
    data(data, () -> completeCommands(text.get()));
  }

  /** Prints the data that the user requested, even if the user requested quiet output. */
  public void data(Object data, Supplier<String> text) {
    print(
        switch (options.output) {
          case TABLE, WIDE -> text.get();
          case JSON -> DataText.json(data);
          case YAML -> DataText.yaml(data);
          case CSV, SEMICOLON -> forTerminal(DataText.csv(data, true, csvForm()));
        });
  }

  /**
   * Prints a list like {@link #data}. If the list is empty and the format is CSV, prints only a
   * header, whose columns are the fields of {@code type}.
   */
  public void rows(Class<?> type, List<?> rows, Supplier<String> text) {
    if (isCsv() && rows.isEmpty()) {
      print(DataText.header(type, csvForm()));
    } else {
      data(rows, text);
    }
  }

  /**
   * Prints one part of a long list, like {@link #data}. Together, the parts form one document,
   * which in JSON is a single line. In a table, however, each part has its own header. A part must
   * not be empty.
   *
   * @param columns the CSV columns, which must include every field that occurs in a row of any part
   */
  public void part(
      Collection<String> columns,
      List<?> rows,
      boolean first,
      boolean last,
      Supplier<String> text) {
    if (isCsv()) {
      print(forTerminal(DataText.csv(rows, columns, first, csvForm())));
    } else if (isJson()) {
      String list = DataText.json(rows);
      out.print((first ? "[" : ",") + list.substring(1, list.length() - 1));
      if (last) {
        print("]");
      }
    } else {
      data(rows, text);
    }
  }

  /**
   * Prints an empty stream of elements, for a command that had nothing to pass to {@link
   * #elements}. The output is the header in CSV, and an empty list in YAML. In JSON, nothing is
   * printed, because that format has one line for each element.
   *
   * @param csvForPeople whether the command prints CSV in the formats table and wide too. If so,
   *     the header is also printed in these formats
   */
  public void noElements(Class<?> type, boolean csvForPeople) {
    if (options.output.isForPeople() ? csvForPeople : !isJson()) {
      rows(type, List.of(), () -> DataText.header(type, csvForm()));
    }
  }

  /**
   * Prints data for which the caller has prepared the CSV text. The formats table and wide print
   * this CSV text too. Only JSON and YAML are generated from {@code data}.
   */
  public void dataOrCsv(Object data, String csv) {
    if (isCsv()) {
      print(csv);
    } else {
      data(data, () -> csv);
    }
  }

  /**
   * Prints the next elements of a stream of elements, such as log lines. In JSON, each element has
   * its own line. In YAML, the whole output is one list.
   *
   * @param first whether these are the first elements of the stream
   * @return false if the output can no longer be written, for example because the reader of a pipe
   *     has ended
   */
  public boolean elements(List<?> data, boolean first, Supplier<String> text) {
    print(
        switch (options.output) {
          case TABLE, WIDE -> forTerminal(text.get());
          case JSON -> data.stream().map(DataText::json).collect(Collectors.joining("\n"));
          case YAML -> DataText.yaml(data);
          case CSV, SEMICOLON -> forTerminal(DataText.csv(data, first, csvForm()));
        });
    return hasReader();
  }

  /**
   * Escapes the control characters in a text if the output is a terminal, which would otherwise
   * interpret them. A file or a pipe gets the text unchanged.
   */
  private static String forTerminal(String text) {
    return ProgressLine.terminal() == null
        ? text
        : text.lines().map(TextTable::printable).collect(Collectors.joining("\n"));
  }

  /**
   * Returns false once a write to the output has failed, for example because the reader of a pipe
   * has ended.
   */
  public boolean hasReader() {
    return !out.checkError();
  }

  /**
   * Returns whether the output still has a reader. Unlike {@link #hasReader}, this method also asks
   * the operating system, so it detects a closed pipe even while the command prints nothing.
   */
  public boolean pollForReader() throws IOException {
    return hasReader()
        && !(out instanceof StandardStream.ProcessWriter && CLibrary.hasOutputLostReader());
  }

  /** Whether the terminal, if there is one, shows escape codes instead of obeying them. */
  public static boolean isDumbTerminal() {
    return "dumb".equals(System.getenv("TERM"));
  }

  /** Whether a person sees the output on a terminal. */
  public boolean isTerminal() {
    return options.output.isForPeople() && ProgressLine.terminal() != null;
  }

  /** Makes the next output replace the whole content of the terminal, if there is a terminal. */
  public void beginScreen() {
    replacesScreen = isTerminal() && !isDumbTerminal();
  }

  /**
   * Prints the outcome of an action. With {@code --quiet}, the outcome is printed only if the
   * output format is one for programs.
   */
  public void outcome(Object data, Supplier<String> text) {
    if (options.output.isForPeople()) {
      say(text.get());
    } else {
      data(data, text);
    }
  }

  /** Prints a warning to the standard error stream. */
  public void warn(String text) {
    message("warning", completeCommands(text));
  }

  /** Prints a warning, unless this command has already printed the same warning. */
  public void warnOnce(String warning) {
    if (printedWarnings.add(warning)) {
      warn(warning);
    }
  }

  /** Prints a command that the user can type next. */
  public void hint(String command) {
    message("hint", Hints.complete(command, options));
  }

  /**
   * Adds the options that select the user's store, such as {@code --data}, to each {@code 'toyctl
   * COMMAND'} that a text suggests.
   */
  private String completeCommands(String text) {
    return Hints.completeInText(text, options);
  }

  private void message(String kind, String text) {
    progressLine.erase();
    if (isJson()) {
      err.println(DataText.json(Map.of(kind, text)));
    } else {
      err.println((kind.equals("hint") ? "  try: " : "toyctl: ") + text);
    }
  }

  /** The JSON form of an error. */
  record ErrorMessage(ErrorDetails error) {}

  record ErrorDetails(int exitCode, String what, String message, @Nullable String hint) {}

  /** Prints why a command failed, and a command that can help. */
  public void error(ToyctlException e) {
    progressLine.end();
    String remedy = e.remedy();
    String hint = remedy == null ? null : Hints.complete(remedy, options);
    String why = completeCommands(e.why());
    if (isJson()) {
      err.println(
          DataText.json(new ErrorMessage(new ErrorDetails(e.exitCode(), e.what(), why, hint))));
    } else {
      err.println("toyctl: " + e.what() + ": " + why);
      if (hint != null) {
        err.println("  try: " + hint);
      }
    }
    err.flush();
  }

  /**
   * Selects JSON for error messages if the arguments request JSON. If Picocli cannot parse the
   * arguments, the option {@code --output} has no effect yet, so this method searches the arguments
   * for it.
   */
  public void requestJsonAsIn(List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i);
      String next = i + 1 < arguments.size() ? arguments.get(i + 1) : "";
      String format =
          word.equals("-o") || word.equals("--output")
              ? next
              : word.startsWith("--output=")
                  ? word.substring("--output=".length())
                  : word.startsWith("-o") ? word.substring(2).replaceFirst("^=", "") : "";
      if (format.equalsIgnoreCase(OutputFormat.JSON.name())) {
        options.output = OutputFormat.JSON;
      }
    }
  }
}
