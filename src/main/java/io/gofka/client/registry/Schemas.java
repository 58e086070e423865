package io.gofka.client.registry;

import io.gofka.client.GofkaException;
import io.gofka.schema.SchemaCache.Entry;
import io.gofka.schema.SchemaId;
import io.gofka.schema.SchemaType;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** What codecs ask of a registry. No method blocks, and no future completes on an event loop. */
interface Schemas {
  /**
   * A schema to write with.
   *
   * @param subject where it is looked for
   * @param latest whether to take that subject's latest version instead
   * @param registerIn where it goes if it isn't found
   */
  record Wanted(
      Supplier<SchemaText> text, String subject, boolean latest, Optional<String> registerIn) {}

  /**
   * @param isOwn whether it is the schema that was offered
   */
  record Found(Entry entry, boolean isOwn) {}

  /**
   * @param type of the codec that asks
   */
  CompletableFuture<Entry> byId(SchemaId id, SchemaType type);

  CompletableFuture<Found> find(Wanted wanted);

  void close();

  static GofkaException otherLanguage(SchemaId id, SchemaType found, SchemaType ofCodec) {
    return new GofkaException.BadData(
        "schema %s is %s, and this codec is for %s".formatted(id, found, ofCodec), null);
  }
}
