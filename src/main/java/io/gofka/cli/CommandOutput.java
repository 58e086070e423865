package io.gofka.cli;

import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Fault;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The options that say what a command prints, and how it tells of mistakes and failures. */
public class CommandOutput {
  @Option(
      names = CommandError.JSON_OPTION,
      description =
          "Print JSON for programs. An error is a JSON object in the last line of the standard"
              + " error.")
  private boolean json;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /** Why parts of the result are unknown. */
  private final Set<Fault> faults = new CopyOnWriteArraySet<>();

  private volatile boolean hasProblem;

  /** Whether the output is for a program. */
  public final boolean json() {
    return given(CommandError.JSON_OPTION, json);
  }

  /** Reads something that the user has given; an IllegalArgumentException is the user's mistake. */
  public final <T> T checked(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException wrong) {
      throw mistake(wrong.getMessage());
    }
  }

  /** The same for something without a result. */
  public final void check(Runnable action) {
    checked(
        () -> {
          action.run();
          return true;
        });
  }

  /** The value of an option that is in the command line; several are joined by commas. */
  public final Optional<String> option(String name) {
    return Optional.ofNullable(this.<Object>given(name, null))
        .map(
            value ->
                value instanceof List<?> all
                    ? all.stream().map(String::valueOf).collect(Collectors.joining(","))
                    : value.toString());
  }

  public final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  public final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** Prints a result, for people or for programs. */
  public final void print(String sentence, JsonObject forPrograms) {
    out().println(json() ? marked(forPrograms).encodePrettily() : sentence);
  }

  /** The same for several lines. */
  public final void print(List<String> lines, JsonObject forPrograms) {
    if (json()) {
      print("", forPrograms);
    } else {
      lines.forEach(out()::println);
    }
  }

  /** Prints the content of a file; see {@link Terminal#printDocument}. */
  public final void printDocument(String text) {
    Terminal.of(out()).printDocument(text);
  }

  /** The same with a line end, or a result for programs. */
  public final void printDocument(String text, JsonObject forPrograms) {
    if (json()) {
      print("", forPrograms);
    } else {
      printDocument(text + System.lineSeparator());
    }
  }

  /** The known part of an answer. The command's output says why the rest is unknown. */
  public final <T> T known(Partial<T> answer) {
    answer.faults().forEach(this::note);
    return answer.value();
  }

  /** Lets the command's output say why something is unknown. From any thread. */
  public final void note(Fault fault) {
    faults.add(fault);
    noteProblem();
  }

  /** The output shows a problem that doesn't make the command fail. From any thread. */
  public final void noteProblem() {
    hasProblem = true;
  }

  /** Whether a fault or a problem has been noted, also if it is printed already. */
  final boolean hasProblem() {
    return hasProblem;
  }

  /**
   * Notes the fault that has caused a failure. Returns false if the failure has another cause.
   *
   * @param consequence for the result, such as {@code groups may be missing}
   */
  public final boolean noted(Throwable failure, String consequence) {
    Optional<Fault> fault = Fault.of(failure);
    fault.ifPresent(known -> note(known.causing(consequence)));
    return fault.isPresent();
  }

  /** Whether no fault has been noted. */
  public final boolean isComplete() {
    return faults.isEmpty();
  }

  /** Adds the field {@code unknown} to a result that isn't complete. */
  public final JsonObject marked(JsonObject result) {
    return isComplete()
        ? result
        : result.put(
            "unknown",
            new JsonArray(faults.stream().map(it -> CommandError.of(it).json()).toList()));
  }

  /** Tells people why parts of the result are unknown; each fault only once. */
  public final void printWarnings() {
    if (!json()) {
      out().flush();
      faults.forEach(fault -> err().println("Warning: " + CommandError.of(fault).message()));
      faults.clear();
      err().flush();
    }
  }

  /** Prints a warning on the standard error at once; for programs, as a line of JSON. */
  public final void warn(String warning) {
    String message = completed(warning);
    JsonObject forPrograms = JsonObject.of("warning", JsonObject.of("message", message));
    err().println(json() ? forPrograms.encode() : "Warning: " + message);
    err().flush();
  }

  /** A mistake in the command line that Picocli can't see. */
  public final ParameterException mistake(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** The same for a word that may be another tool's word for a subcommand. */
  public final ParameterException unknownWord(String message) {
    return new UnmatchedArgumentException(spec.commandLine(), message);
  }

  /**
   * @throws MissingName if the error is about a name in the place of a subcommand
   */
  final void checkName(CommandError error) {
    ParseResult parsed = spec.commandLine().getParseResult();
    if (parsed != null && spec.parent() != null && !spec.subcommands().isEmpty()) {
      Optional<String> name =
          parsed.matchedPositionals().stream()
              .flatMap(it -> it.originalStringValues().stream())
              .findFirst();
      if (name.isPresent() && MissingName.isAbout(error, name.get())) {
        throw new MissingName(spec.commandLine(), this, error, name.get());
      }
    }
  }

  /**
   * Prints why a command has failed.
   *
   * @return its exit code
   */
  public final int fail(CommandError error) {
    printWarnings();
    new CommandError(
            error.code(), error.lines().stream().map(this::completed).toList(), error.hint())
        .print(spec.commandLine().getErr(), json());
    return ServerRunner.FAILURE;
  }

  /** The same for an error with several causes. For programs, the separator joins them. */
  public final int fail(String code, List<String> lines, String separator) {
    return fail(new CommandError(code, json() ? List.of(String.join(separator, lines)) : lines));
  }

  /** A warning or an error as it is printed. */
  String completed(String message) {
    return message;
  }

  /** The same for the standard output. A reader that has closed its pipe is no failure. */
  public final int failToWrite(IOException failure) {
    return StandardStreams.isClosedPipe(failure)
        ? 0
        : fail(
            new CommandError(
                "UNWRITABLE_OUTPUT", "The output can't be written: " + failure.getMessage()));
  }

  /**
   * The value of an option that may also be given before a subcommand, as in {@code cluster
   * --bootstrap … balance}. Otherwise the subcommand would use the default cluster.
   */
  final <T> T given(String option, T own) {
    for (CommandSpec at = spec; at != null; at = at.parent()) {
      ParseResult parsed = at.commandLine().getParseResult();
      if (parsed != null && parsed.hasMatchedOption(option)) {
        return parsed.matchedOptionValue(option, own);
      }
    }
    return own;
  }
}
