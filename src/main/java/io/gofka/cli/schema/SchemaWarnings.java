package io.gofka.cli.schema;

import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.vertx.core.Future;
import java.util.List;

/** What a command says before Gofka's registry takes over the topic of another registry. */
public final class SchemaWarnings {
  private SchemaWarnings() {}

  /** Waits for the registry's warnings. A failure is a line too, and doesn't stop the command. */
  public static List<String> of(Future<Registry> registry) {
    return RegistryOptions.await(
        registry
            .compose(Registry::warnings)
            .map(all -> all.stream().map(each -> "In _schemas: " + each.line()).toList())
            .otherwise(
                cause ->
                    List.of(
                        "_schemas wasn't checked for what Gofka doesn't support. "
                            + reason(cause))));
  }

  private static String reason(Throwable cause) {
    return cause instanceof RegistryException refusal && refusal.status() == 404
        ? "That needs Gofka's registry."
        : cause.getMessage()
            + " To check it, run 'gofka schemas take-over --dry-run' with the registry's options.";
  }
}
