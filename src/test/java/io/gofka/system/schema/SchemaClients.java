package io.gofka.system.schema;

import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Need;
import io.gofka.system.process.ForkedProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts the scripts that use Confluent's clients for a schema registry. */
final class SchemaClients {
  private static final Path SCRIPTS = Path.of("src/test/resources/system/schemas");

  private SchemaClients() {}

  static ForkedProcess python(Stream<String> args) {
    return start(Need.PYTHON, "client.py", args);
  }

  static ForkedProcess node(String... args) {
    return start("node", "client.cjs", Stream.of(args));
  }

  /** Waits for a good end, and returns what it has printed. */
  static List<String> linesOf(ForkedProcess script) {
    ForkedProcess.Result result = script.await(LONG_LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return result.out().lines().toList();
  }

  private static ForkedProcess start(String program, String script, Stream<String> args) {
    return ForkedProcess.start(
        Stream.concat(Stream.of(program, SCRIPTS.resolve(script).toString()), args).toList(),
        Map.of(
            "NODE_PATH",
            Need.SCHEMA_CLIENT_MODULES.toString(),
            "PYTHONUTF8",
            "1",
            "no_proxy",
            "127.0.0.1"),
        null);
  }
}
