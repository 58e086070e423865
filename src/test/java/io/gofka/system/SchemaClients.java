package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.system.process.ForkedProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts the scripts that use Confluent's clients for a schema registry. */
final class SchemaClients {
  private static final Path SCRIPTS = Path.of("src/test/resources/system/schemas");

  /** Debian's packages are not seen by another Python on the path. */
  private static final String PYTHON = "/usr/bin/python3";

  private static final String IMPORTS =
      "import avro, confluent_kafka, google.protobuf, jsonschema, requests";

  private static final Path MODULES =
      Path.of(System.getProperty("gofka.clients", "target/clients"), "npm", "node_modules");

  private SchemaClients() {}

  /** Whether the machine has them; says so on standard error when it has not. */
  static boolean areInstalled() {
    boolean installed =
        Files.isDirectory(MODULES.resolve("@confluentinc/schemaregistry"))
            && Files.isExecutable(Path.of(PYTHON))
            && ForkedProcess.run(List.of(PYTHON, "-c", IMPORTS), LIMIT).exitCode() == 0;
    if (!installed) {
      System.err.println(
          "SKIPPED: Confluent's clients for Python and Node.js are not installed (see .ci/run)");
    }
    return installed && Programs.isInstalled("node", "nodejs");
  }

  static ForkedProcess python(Stream<String> args) {
    return start(PYTHON, "client.py", args);
  }

  static ForkedProcess node(String... args) {
    return start("node", "client.cjs", Stream.of(args));
  }

  /** Waits for a good end, and returns what it has printed. */
  static List<String> linesOf(ForkedProcess script) {
    ForkedProcess.Result result = script.await(LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return result.out().lines().toList();
  }

  private static ForkedProcess start(String program, String script, Stream<String> args) {
    return ForkedProcess.start(
        Stream.concat(Stream.of(program, SCRIPTS.resolve(script).toString()), args).toList(),
        Map.of("NODE_PATH", MODULES.toString(), "PYTHONUTF8", "1", "no_proxy", "127.0.0.1"),
        null);
  }
}
