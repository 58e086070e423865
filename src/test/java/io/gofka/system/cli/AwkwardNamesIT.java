package io.gofka.system.cli;

import static io.gofka.system.cli.AwkwardCluster.AS_TEXT;
import static io.gofka.system.cli.AwkwardCluster.FORGED;
import static io.gofka.system.cli.AwkwardCluster.FOR_SHELLS;
import static io.gofka.system.cli.AwkwardCluster.FOR_TERMINALS;
import static io.gofka.system.cli.AwkwardCluster.MARK;
import static io.gofka.system.cli.AwkwardCluster.NAMES;
import static io.gofka.system.cli.AwkwardCluster.PROTECTED;
import static io.gofka.system.cli.AwkwardCluster.STUCK;
import static io.gofka.system.cli.AwkwardCluster.TOPIC;
import static io.gofka.system.cli.AwkwardCluster.USER_WITHOUT_RIGHTS;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.cli.HelpTextsTest;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.PosixShell;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Runs every command of the command line on an {@link AwkwardCluster}. No command prints a control
 * character or lets a name begin a line, and {@code sh} gets the names of a printed command intact.
 */
@Needs({Need.LINUX, Need.SCRIPT})
class AwkwardNamesIT {
  private static final int SIDE_BY_SIDE = 4;

  /** These use the process's own output or environment. */
  private static final String NEEDS_A_PROCESS =
      "gofka (consume|export|set-aside print|profiles|login|logout|kubernetes|server)( .*)?";

  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069&&[^\\n]]|\\n\\s*" + FORGED);

  private static final Pattern ESCAPED_LINE_END = Pattern.compile("(?<!\\\\u000d)\\\\u000a");

  /** In backticks, in quotes, or up to the end of the line. */
  private static final Pattern PRINTED_COMMAND =
      Pattern.compile(
          "(?<=`)gofka [^`\\n]*+|(?<=')gofka [^\\n]*?(?='(?:[.;,?]? |[.?]?$))|(?<=[:| ] )gofka .*",
          Pattern.MULTILINE);

  @TempDir static Path files;
  private static AwkwardCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = new AwkwardCluster(files);
    cluster.start();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void noCommandPrintsAControlCharacterOrABrokenCommand() throws Exception {
    List<Callable<List<String>>> runs = new ArrayList<>();
    Set<List<String>> lines = new HashSet<>();
    for (CommandLine each : HelpTextsTest.commands()) {
      CommandSpec command = each.getCommandSpec();
      if (command.qualifiedName().matches("gofka .+ help")) {
        continue; // The same class as "gofka help".
      }
      boolean needsProcess = command.qualifiedName().matches(NEEDS_A_PROCESS);
      for (String name :
          needsProcess ? List.of(FOR_TERMINALS) : List.of(FOR_TERMINALS, FOR_SHELLS)) {
        for (List<String> line : new AwkwardArguments(cluster, name, files).lines(command)) {
          if (lines.add(line)) {
            runs.add(() -> faults(line, needsProcess ? onATerminal(line) : printedBy(line)));
          }
          if (!needsProcess && name.equals(FOR_TERMINALS) && line.contains("--")) {
            List<String> forPrograms = new ArrayList<>(line);
            forPrograms.add(line.indexOf("--"), "--json");
            runs.add(() -> controls(forPrograms, printedBy(forPrograms)));
          }
        }
      }
    }

    assertEquals("", String.join("\n", sideBySide(runs)));
  }

  @Test
  @InLongRuns
  void membersSchemasAndColumnsArePrintedWithoutControlCharacters() throws Exception {
    String column = "\"" + FOR_TERMINALS + "\"";
    Path csv = Files.writeString(files.resolve("rows.csv"), "id," + column + "\n1," + column);
    String stuck = STUCK + FOR_TERMINALS;
    for (List<String> line :
        List.of(
            cluster.line("groups describe", stuck),
            cluster.line("groups history", stuck),
            cluster.line("configs broker all"),
            cluster.line("schemas show", AS_TEXT),
            cluster.line("backup list --at=latest", cluster.backup().toString()),
            cluster.line("produce --csv --dry-run --", TOPIC, csv.toString()),
            cluster.line("produce --csv --key-column=none --", TOPIC, csv.toString()))) {
      String printed = printedBy(line);

      assertEquals(List.of(), faults(line, printed));
      assertTrue(printed.contains(MARK), () -> line + ": " + printed);
    }
  }

  @Test
  @InLongRuns
  void terminalGetsNoControlCharacterOfARecord() throws Exception {
    for (String options :
        List.of(
            "--details --key-separator=: --key-format=text --value-format=text",
            "--json",
            "--csv",
            "--format=%k%s%h")) {
      List<String> line = cluster.line("consume " + options + " --", TOPIC);
      String printed = onATerminal(line);

      // The text of a record may have several lines.
      assertEquals(List.of(), controls(line, printed.replace(FORGED, "")));
      assertTrue(printed.contains(MARK + "\\u202e\\u2066 text"), printed);
      assertTrue(!options.contains("--details") || !printed.contains("\n" + FORGED), printed);
    }
  }

  @Test
  @InLongRuns
  void pipeGetsValuesAsTheyAreAndTheNamesOfHeadersEscaped() {
    List<String> values = cluster.line("consume --value-format=text --limit=3 --", TOPIC);
    List<String> details = cluster.line("consume --details --limit=2 --", TOPIC);

    assertEquals(String.join("\n", NAMES) + "\n", intoAPipe(values));
    assertEquals(List.of(), controls(details, intoAPipe(details)));
  }

  @Test
  @InLongRuns
  void jsonHasTheNamesAsTheyAre() {
    var groups =
        new JsonObject(printedBy(cluster.line("groups describe --json --", FOR_TERMINALS)));

    assertTrue(groups.encode().contains(Json.encode(FOR_TERMINALS)), groups::encode);
  }

  @Test
  @InLongRuns
  void helpAndTheUsersOwnFormatKeepTheirColours() throws Exception {
    String format = "--format=\\x1b[1m%o";

    assertTrue(onATerminal(List.of("topics", "--help")).contains("\033[1m"));
    assertEquals("\033[1m0", onATerminal(cluster.line("consume --limit=1", format, "--", TOPIC)));
  }

  @Test
  @InLongRuns
  void printedCommandRestoresTheOffsetsOfAGroup() throws Exception {
    for (String group : NAMES) {
      List<String> words =
          new ArrayList<>(List.of("groups", "reset", "--topic=" + TOPIC, "--to", "0=0"));
      words.addAll(List.of("--bootstrap", cluster.bootstrap()));
      words.addAll(group.startsWith("-") ? List.of("--", group) : List.of(group));

      assertPrints(words, cluster.line("groups delete --dry-run --", group));
      words.add(2, "--dry-run");
      assertEquals(0, new CommandLineCalls().run(words));
    }
  }

  @Test
  @InLongRuns
  void doctorNamesTheRightThatAUserLacks() throws Exception {
    for (String group : List.of(FOR_SHELLS, AS_TEXT)) {
      assertPrints(
          List.of("acls", "allow", USER_WITHOUT_RIGHTS, "read", "--group", group),
          List.of(
              "doctor",
              "--bootstrap=" + cluster.withLogin(),
              "--timeout=" + Hang.LIMIT.toSeconds(),
              "--user=" + USER_WITHOUT_RIGHTS,
              "--password-file=" + cluster.passwordFile(),
              "--group=" + group));
    }
  }

  @Test
  @InLongRuns
  void refusalNamesTheCommandThatLiftsAProtection() throws Exception {
    String printed = printedBy(cluster.line("topics delete --yes", PROTECTED));

    assertEquals(
        List.of("topics", "unprotect", "--bootstrap", cluster.bootstrap(), PROTECTED),
        PosixShell.argumentsOf(
            PRINTED_COMMAND.matcher(printed).results().findFirst().orElseThrow().group(), files));
  }

  private static void assertPrints(List<String> words, List<String> line) throws IOException {
    String printed = printedBy(line);
    List<List<String>> pasted = new ArrayList<>();
    for (String command : commandsWithNames(printed)) {
      pasted.add(PosixShell.argumentsOf(command, files));
    }
    assertEquals(Set.of(words), Set.copyOf(pasted), printed);
  }

  private static List<String> commandsWithNames(String printed) {
    return PRINTED_COMMAND
        .matcher(printed)
        .results()
        .map(MatchResult::group)
        .filter(command -> command.contains(MARK))
        .toList();
  }

  private static List<String> faults(List<String> line, String printed) throws IOException {
    List<String> faults = new ArrayList<>(controls(line, printed));
    for (String command : commandsWithNames(printed)) {
      List<String> words = PosixShell.argumentsOf(command, files);
      if (!hasWholeNames(words)) {
        faults.add(Json.encode(line) + " prints a command that gets " + Json.encode(words));
      }
    }
    if (ESCAPED_LINE_END.matcher(printed).find()) {
      faults.add(Json.encode(line) + " has its own line end in a text; print each line by itself");
    }
    return faults;
  }

  private static boolean hasWholeNames(List<String> words) {
    List<String> marked = words.stream().filter(word -> word.contains(MARK)).toList();
    List<String> options = words.contains("--") ? words.subList(0, words.indexOf("--")) : words;
    return !marked.isEmpty()
        && !options.contains(FOR_TERMINALS)
        && marked.stream()
            .allMatch(
                word ->
                    NAMES.stream()
                        .flatMap(name -> Stream.of(name, AwkwardArguments.inPaths(name)))
                        .anyMatch(word::contains));
  }

  private static List<String> controls(List<String> line, String output) {
    // The synopsis after a mistake has the colours of the help.
    String printed = output.replaceAll("(?m)^Usage: (?!.*" + MARK + ").*", "");
    return CONTROL
        .matcher(printed)
        .results()
        .limit(1)
        .map(
            found ->
                Json.encode(line)
                    + " prints a control character after "
                    + Json.encode(
                        printed.substring(Math.max(0, found.start() - 60), found.start())))
        .toList();
  }

  private static Set<String> sideBySide(List<Callable<List<String>>> runs) throws Exception {
    Set<String> faults = new TreeSet<>();
    ExecutorService threads = Executors.newFixedThreadPool(SIDE_BY_SIDE);
    try {
      for (Future<List<String>> run : threads.invokeAll(runs)) {
        faults.addAll(run.get());
      }
    } finally {
      threads.shutdownNow();
    }
    return faults;
  }

  private static String printedBy(List<String> line) {
    CommandLineCalls calls = new CommandLineCalls();
    calls.run(line);
    return calls.out.toString() + calls.err;
  }

  private static String intoAPipe(List<String> line) {
    return ForkedProcess.run(process(line), Hang.LIMIT).out();
  }

  private static String onATerminal(List<String> line) throws IOException {
    Path script = Files.createTempFile(files, "command", ".sh");
    Files.writeString(
        script,
        process(line).stream()
            .map(word -> "'" + word.replace("'", "'\\''") + "'")
            .collect(joining(" ")));
    return ForkedProcess.run(List.of("script", "-qec", "sh " + script, "/dev/null"), Hang.LIMIT)
        .out()
        .replaceAll("\r+\n", "\n");
  }

  /** Its environment names no profile of the user, and no Kubernetes. */
  private static List<String> process(List<String> line) {
    List<String> words =
        new ArrayList<>(List.of("env", "-i", "LC_ALL=C.UTF-8", "TERM=xterm", "HOME=" + files));
    words.addAll(GofkaProcess.shortLived("128m", List.of(), line.toArray(String[]::new)));
    return words;
  }
}
