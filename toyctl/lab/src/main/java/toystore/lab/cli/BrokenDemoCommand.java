package toystore.lab.cli;

import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import toystore.lab.missing.MissingPart;
import toystore.lab.missing.MissingPartDemo;
import toystore.lab.missing.MissingPartReport;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;

/**
 * The command {@code toyctl demo broken}, which shows what goes wrong in a store that lacks one
 * safety mechanism, such as fsync.
 */
@Command(
    name = "broken",
    description = {
      "Shows which promise the store breaks if one of its parts is missing.",
      "Starts a throwaway store without this part, injects the fault for which the store needs the"
          + " part, and checks all promises. The exit code is 0 if the store broke the expected"
          + " promise, or if no part was missing and the store kept all promises."
    })
public final class BrokenDemoCommand extends ToyctlCommand {
  @Option(
      names = "--without",
      paramLabel = "PART",
      required = true,
      converter = PartConverter.class,
      description =
          "The missing part: fsync (needs root), quorum, duplicate-check, lease, or nothing for a"
              + " complete store.")
  private MissingPart missing = MissingPart.NOTHING;

  @Mixin private final SeedOption seed = new SeedOption();

  /** Parses the value of {@code --without}, such as {@code duplicate-check}. */
  static final class PartConverter implements ITypeConverter<MissingPart> {
    @Override
    public MissingPart convert(String text) {
      return Arrays.stream(MissingPart.values())
          .filter(part -> name(part).equals(text))
          .findAny()
          .orElseThrow(() ->
              new TypeConversionException(
                  "must be "
                      + Arrays.stream(MissingPart.values())
                          .map(PartConverter::name)
                          .collect(Collectors.joining(" or "))
                      + ", not '"
                      + text
                      + "'"));
    }

    private static String name(MissingPart part) {
      return part.inWords().replace(' ', '-');
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    context.interruption().interruptThisThread();
    output.progress("starting a throwaway store; seed " + seed.value());
    if (missing != MissingPart.NOTHING) {
      output.warn("WARNING: this store has no " + missing.inWords() + ": " + missing.effect());
    }
    boolean asExpected =
        new MissingPartDemo(missing, seed.value(), output::progress)
            .run(
                context.distribution(),
                context.settings().checkedFile(),
                Interruption.LIMIT,
                this::print);
    return asExpected ? ExitCode.OK : ExitCode.VERIFICATION_FAILED;
  }

  private void print(MissingPartReport report) {
    output.data(report, report::text);
  }
}
