package io.gofka.broker.validation;

import io.gofka.common.Clock;
import io.gofka.schema.language.ParsedSchema;
import io.vertx.core.Future;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;

/**
 * What the checks of all batches on a broker share.
 *
 * @param schemas parses the schema of an id
 * @param workers runs the reading of payloads
 */
record Validator(
    MatchCache matches,
    IntFunction<Future<ParsedSchema>> schemas,
    Workers workers,
    ValidationCounts counts,
    Clock clock) {
  /** Threads that may compute for a while. */
  interface Workers {
    Future<Findings> run(Callable<Findings> work);
  }
}
