package io.gofka.system.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.docs.ShellExamples;
import io.gofka.support.Amount;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.Shell;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs the commands of docs/command-line.md, in their order. What a page shows as output has to
 * come, with other times and sizes.
 */
class CommandLinePageIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("command-line-page"));

  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");

  /** Depends on how many records fit into a batch before it is sent. */
  private static final Pattern SIZE = Pattern.compile("\\d+ B\\b");

  @Needs(Need.JQ)
  @Test
  void commandsDoWhatThePageSays() throws IOException {
    Shell shell = new Shell(FIXTURE.bootstrap());
    List<ShellExamples> examples = ShellExamples.of(Path.of("docs/command-line.md"));
    assertTrue(examples.size() > 8, "only " + examples.size());
    for (ShellExamples example : examples) {
      // Each command starts a JVM. CI runs the examples with output, and creates their group.
      if (Amount.includesAllTests()
          || !example.output().isEmpty()
          || example.commands().contains("--group ")) {
        run(shell, example);
      }
    }
  }

  private static void run(Shell shell, ShellExamples example) {
    String script =
        example
            .commands()
            .lines()
            .filter(line -> !line.contains(" completion ") && !line.contains("--follow"))
            .map(line -> line.contains(" delete ") ? "<<< yes " + line : line)
            .collect(Collectors.joining("\n", "set -e\n", "\n"));
    ForkedProcess.Result result = shell.run(script);
    assertEquals(0, result.exitCode(), () -> script + result.all());
    if (!example.output().isEmpty()) {
      assertEquals(comparable(example.output()), comparable(result.out()), script);
    }
  }

  private static String comparable(String output) {
    String timeless = TIME.matcher(output).replaceAll("TIME");
    return SIZE.matcher(timeless).replaceAll("SIZE").replaceAll(" +", " ");
  }
}
