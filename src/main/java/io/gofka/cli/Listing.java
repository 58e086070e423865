package io.gofka.cli;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Things of one kind that a command has found. With {@code --json}, each way to print them gives
 * one object with an array of all. The methods return the exit code.
 *
 * @param kind name of that array, such as {@code topics}
 * @param json makes one element of it
 */
public record Listing<T>(String kind, List<T> items, Function<T, JsonObject> json) {
  /**
   * Prints one name a line, each name once. Only the exit code tells a script that names may be
   * missing.
   */
  public int printNames(CommandOutput options, Function<T, Stream<String>> names) {
    int exitCode = options.isComplete() || options.json() ? 0 : ServerRunner.FAILURE;
    print(options, (all, out) -> all.stream().flatMap(names).distinct().forEach(out::println));
    return exitCode;
  }

  /** Prints a table, or a sentence in place of an empty one. */
  public int printTable(
      CommandOutput options, BiConsumer<List<T>, PrintWriter> table, String whenEmpty) {
    String sentence =
        options.isComplete() ? whenEmpty : "The brokers that answer know no " + kind + ".";
    return print(options, items.isEmpty() ? (none, out) -> out.println(sentence) : table);
  }

  /** Prints the details of each, with empty lines between them. */
  public int printEach(CommandOutput options, BiConsumer<T, PrintWriter> details) {
    return print(
        options,
        (all, out) -> {
          for (int i = 0; i < all.size(); i++) {
            if (i > 0) {
              out.println();
            }
            details.accept(all.get(i), out);
          }
        });
  }

  public int print(CommandOutput options, BiConsumer<List<T>, PrintWriter> text) {
    if (options.json()) {
      JsonArray all = new JsonArray(items.stream().map(json).toList());
      options.out().println(options.marked(new JsonObject().put(kind, all)).encodePrettily());
    } else {
      text.accept(items, options.out());
    }
    return 0;
  }
}
