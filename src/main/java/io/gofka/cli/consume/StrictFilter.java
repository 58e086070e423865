package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.common.Clock;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordFilter;
import io.gofka.tools.inspect.RecordSchemas;
import java.util.Optional;
import java.util.function.Predicate;

/** The filter of {@code consume}, for a command that writes the matches and must miss none. */
public final class StrictFilter {
  private StrictFilter() {}

  /** The test fails with a {@link GofkaException} if a record's schema can't be read. */
  public static Predicate<KafkaRecord<byte[], byte[]>> of(
      RecordFilter chosen, ClientConnection connection, RegistryOptions registry, Gofka kafka) {
    if (!chosen.filters()) {
      return record -> true;
    }
    var schemas =
        new RecordSchemas(
            () -> registry.find(connection, Tools.of(kafka)),
            Clock.SYSTEM,
            connection.timeout().toMillis());
    RecordDecoder decoder = RecordDecoder.AUTO.with(schemas);
    return record -> {
      if (!decoder.isReady(record)) {
        RegistryOptions.await(decoder.fetch(record));
      }
      Optional<Throwable> trouble = schemas.trouble();
      if (trouble.isPresent()) {
        throw new GofkaException.Unavailable(
            "--filter needs schemas. " + RegistryOptions.explain(trouble.get()), null, false);
      }
      return chosen.matches(decoder.decode(record));
    };
  }
}
