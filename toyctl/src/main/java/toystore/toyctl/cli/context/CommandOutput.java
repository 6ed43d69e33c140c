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
 * Prints the output of a command in the requested format. If the user requests JSON, each line of
 * the standard error stream is a JSON object too.
 */
public final class CommandOutput {
  /** Moves to the first line and deletes everything after it (ECMA-48). */
  private static final String CLEAR_SCREEN = "\u001b[H\u001b[J";

  /** Without this mark, Excel does not take a file for UTF-8. */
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

  /** Whether the format is one with text and tables. */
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

  /** Sets a text that says what the command has done so far. The text is shown on a terminal. */
  public void describeProgress(Supplier<String> done) {
    progressLine.describe(done);
  }

  public void endProgress() {
    progressLine.end();
  }

  /**
   * Asks the user a question, if the command runs on a terminal.
   *
   * @param withoutQuestion a command that does the same without asking the question
   * @return whether the user answered with yes; true if no user typed the command on a terminal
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

  /** Whether {@link #confirm} reaches a person. */
  public boolean canAsk() {
    return ProgressLine.terminal() != null;
  }

  /**
   * Asks the shell, because Java cannot test the input alone: it tests input and output together.
   */
  private static boolean isInputTerminal() throws IOException, InterruptedException {
    return new ProcessBuilder("/bin/sh", "-c", "test -t 0").inheritIO().start().waitFor() == 0;
  }

  /** Prints a line of text, unless the user requested a format for programs or quiet output. */
  public void say(String text) {
    if (isVerbose()) {
      print(withCommands(text));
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
        message("progress", withCommands(text));
      }
    }
  }

  /** Like {@link #data}, for a text that suggests commands and shows no data of clients. */
  public void diagnosis(Object data, Supplier<String> text) {
    data(data, () -> withCommands(text.get()));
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
   * Like {@link #data}, for a list. Without rows, the columns of CSV are the fields of the type.
   */
  public void rows(Class<?> type, List<?> rows, Supplier<String> text) {
    if (isCsv() && rows.isEmpty()) {
      print(DataText.header(type, csvForm()));
    } else {
      data(rows, text);
    }
  }

  /**
   * Like {@link #data}, for one part of a long list. The parts form one document, which is one line
   * in JSON, but each part of a table has its own header. No part may be empty.
   *
   * @param columns the columns of CSV: the fields that the rows of all parts have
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
   * Prints what replaces {@link #elements} if there are none: the header of CSV, or the empty list
   * of YAML. JSON has a line for each element, and so stays empty.
   *
   * @param csvForPeople whether people get CSV too
   */
  public void noElements(Class<?> type, boolean csvForPeople) {
    if (options.output.isForPeople() ? csvForPeople : !isJson()) {
      rows(type, List.of(), () -> DataText.header(type, csvForm()));
    }
  }

  /** Prints data that has its own form as CSV, which people get too. */
  public void dataOrCsv(Object data, String csv) {
    if (isCsv()) {
      print(csv);
    } else {
      data(data, () -> csv);
    }
  }

  /**
   * Prints some of many elements that the command prints one after the other. In the format JSON,
   * each element has its own line. In the format YAML, the output is a list.
   *
   * @param first whether these are the first elements
   * @return false if nobody reads the output any more
   */
  public boolean elements(List<?> data, boolean first, Supplier<String> text) {
    print(
        switch (options.output) {
          case TABLE, WIDE -> forTerminal(text.get());
          case JSON -> data.stream().map(DataText::json).collect(Collectors.joining("\n"));
          case YAML -> DataText.yaml(data);
          case CSV, SEMICOLON -> forTerminal(DataText.csv(data, first, csvForm()));
        });
    return isRead();
  }

  /** A file gets the exact text, but a terminal would obey the control characters in it. */
  private static String forTerminal(String text) {
    return ProgressLine.terminal() == null
        ? text
        : text.lines().map(TextTable::printable).collect(Collectors.joining("\n"));
  }

  /** Whether somebody still reads the output. */
  public boolean isRead() {
    return !out.checkError();
  }

  /** Like {@link #isRead}, but also knows the answer while the command prints nothing. */
  public boolean isAwaited() throws IOException {
    return isRead() && !(out instanceof StandardStream.OfProcess && CLibrary.hasOutputLostReader());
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
    message("warning", withCommands(text));
  }

  /** Prints a warning unless this command has printed it. */
  public void warnOnce(String warning) {
    if (printedWarnings.add(warning)) {
      warn(warning);
    }
  }

  /** Prints a command that the user can type next. */
  public void hint(String command) {
    message("hint", Hints.complete(command, options));
  }

  /** Makes each {@code 'toyctl COMMAND'} in a text select the store of the user. */
  private String withCommands(String text) {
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
    String why = withCommands(e.why());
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
