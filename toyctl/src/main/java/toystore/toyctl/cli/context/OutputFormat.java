package toystore.toyctl.cli.context;

/** The format of the standard output. */
enum OutputFormat {
  /** Text and tables. */
  TABLE,
  /** Text and tables with additional columns. */
  WIDE,
  /** A single JSON value. */
  JSON,
  /** A YAML document. */
  YAML,
  /** Comma-separated values, with the names of the columns in the first line. */
  CSV,
  /** CSV with semicolons and a decimal comma, for spreadsheets that expect this form. */
  SEMICOLON;

  boolean isForPeople() {
    return this == TABLE || this == WIDE;
  }
}
