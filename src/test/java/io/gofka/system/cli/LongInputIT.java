package io.gofka.system.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.TestNode;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The command line with 128 MB of heap, and an input without a line end. */
@Needs(Need.UNIX)
@InLongRuns
class LongInputIT {
  private static final int LARGER_THAN_THE_HEAP = 200_000_000;

  @RegisterExtension static final TestNode NODE = new TestNode();

  @BeforeAll
  static void createTopic() throws Exception {
    var topic = new NewTopic("big", 1, (short) 1).configs(Map.of("max.message.bytes", "30000000"));
    NODE.admin().createTopics(List.of(topic)).all().get();
  }

  private static ForkedProcess.Result gofka(int inputBytes, String words) {
    return gofka(letters(inputBytes), words);
  }

  private static String letters(int count) {
    return "head -c %s /dev/zero | tr '\\0' x".formatted(count);
  }

  private static ForkedProcess.Result gofka(String input, String words) {
    String script = "(" + input + ") | \"$@\"";
    String line = words + " --timeout " + Hang.LIMIT.toSeconds() + " -b " + NODE.address();
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
    command.addAll(GofkaProcess.shortLived("128m", List.of(), line.split(" ", -1)));
    return ForkedProcess.run(command, Hang.LIMIT);
  }

  @Test
  void produceRefusesTheLineWithCauseAndRemedy() {
    for (String option : List.of("", " --jsonl", " --json", " --whole")) {
      var result = gofka(LARGER_THAN_THE_HEAP, "produce big" + option);

      assertEquals(1, result.exitCode(), result.all());
      assertTrue(
          result.err().matches("(?s).*: longer than \\d+ bytes.*; split it.*"), result.all());
    }
  }

  @Test
  void lineWithinTheLimitThatExhaustsTheHeapIsNamedAfterWhatWasSent() {
    String input = "echo 1; printf '\"'; " + letters(31_000_000) + "; echo '\"'";

    var result = gofka(input, "produce big --jsonl");

    assertEquals(1, result.exitCode(), result.all());
    assertTrue(result.err().contains("2: too large for a heap"), result.all());
    assertTrue(result.all().contains("1 record"), result.all());
  }

  @Test
  void lineThatFitsIsSent() {
    for (String option : List.of("", " --whole")) {
      var result = gofka(14_000_000, "produce big" + option);

      assertEquals(0, result.exitCode(), result.all());
    }
  }

  @Test
  void passwordOrAnswerIsRefused() {
    for (String words : List.of("users set ann", "topics delete big")) {
      var result = gofka(LARGER_THAN_THE_HEAP, words);

      assertEquals(2, result.exitCode(), result.all());
      assertTrue(result.err().contains("is longer than 64 KiB"), result.all());
    }
  }
}
