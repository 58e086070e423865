package io.gofka.system.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.ServerRunner;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The standard output of a node's process, in each form of {@code server.log_format}. */
@InLongRuns
class LogFormatIT {
  @TempDir Path folder;

  private ForkedProcess start(String format, String... jvmOptions) {
    return ForkedProcess.start(
        GofkaProcess.shortLived("128m", List.of(jvmOptions), "server"),
        Map.of(
            "SERVER_LOG_FORMAT",
            format,
            "SERVER_DATA_DIR",
            folder.toString(),
            "KAFKA_LISTENERS",
            "PLAINTEXT://127.0.0.1:0",
            "HTTP_PORT",
            "-1",
            "KAFKA_NO_SUCH_SETTING",
            "causes a warning before the node starts"),
        null);
  }

  private List<String> logOfARun(String format, String... jvmOptions) {
    try (ForkedProcess node = start(format, jvmOptions)) {
      Await.until(node::err, () -> node.out().contains(ServerRunner.READY));
      node.terminate();
      return node.await(LIMIT).out().lines().toList();
    }
  }

  @Test
  void everyLineFromTheFirstToTheLastIsOneJsonObject() {
    List<JsonObject> lines = logOfARun("json").stream().map(JsonObject::new).toList();

    assertEquals("WARN", lines.get(0).getString("level"));
    assertTrue(lines.get(0).getString("formattedMessage").contains("KAFKA_NO_SUCH_SETTING"));
    JsonObject last = lines.get(lines.size() - 1);
    assertEquals("Gofka has stopped", last.getString("formattedMessage"));
    assertEquals(
        Set.of("timestamp", "level", "threadName", "loggerName", "formattedMessage", "throwable"),
        last.fieldNames());
  }

  @Test
  void loggingFileWinsWithAWarningAndItsTemplateHasTheDate() {
    List<String> lines = logOfARun("json", "-Dlogback.configurationFile=conf/logging.xml");

    String[] first = lines.get(0).split(" ", 2);
    assertTrue(OffsetDateTime.parse(first[0]).getYear() >= 2026, first[0]);
    assertEquals(
        "WARN  ServerRunner - server.log_format has no effect: a logging configuration of your own sets the format",
        first[1]);
  }

  @Test
  void unknownFormatIsRefusedWithTheChoices() {
    try (ForkedProcess node = start("xml")) {
      ForkedProcess.Result end = node.await(LIMIT);
      assertEquals(1, end.exitCode());
      assertTrue(
          end.err().contains("SERVER_LOG_FORMAT") && end.err().contains("text or json"), end.err());
    }
  }
}
