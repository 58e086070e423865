package io.gofka.cli.schema;

import io.gofka.cli.ClientConnection;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.schema.Registry;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** What the commands of {@code gofka schemas} share. */
@Command(abbreviateSynopsis = true)
abstract class SchemaAction implements Callable<Integer> {
  @Mixin ClientConnection connection;
  @Mixin private RegistryOptions options;

  /** Returns the exit code. */
  abstract int run(Registry registry);

  @Override
  public final Integer call() {
    return options.use(connection, cache -> run(cache.registry()));
  }

  /** Prints a sentence for people, or a record for programs. */
  final int print(String sentence, Object record) {
    return print(List.of(sentence), record);
  }

  /** The same for several lines. */
  final int print(List<String> lines, Object record) {
    if (connection.json()) {
      connection.out().println(RecordJson.of(record).encodePrettily());
    } else {
      lines.forEach(line -> connection.out().println(line.replace("\t", "  ")));
    }
    return 0;
  }

  static OptionalInt given(Integer number) {
    if (number != null && number < 1) {
      throw new IllegalArgumentException("Versions and ids are numbers from 1, not " + number);
    }
    return number == null ? OptionalInt.empty() : OptionalInt.of(number);
  }
}
