package io.gofka.client.registry;

import io.gofka.client.GofkaException;
import io.gofka.schema.SchemaCache.Entry;
import io.gofka.schema.SchemaId;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.Languages;
import io.gofka.schema.language.SchemaSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Gives each schema an id, and knows no subjects. */
final class MemorySchemas implements Schemas {
  private final List<Entry> entries = new ArrayList<>();
  private final Map<SchemaSource, Entry> bySource = new HashMap<>();

  @Override
  public synchronized CompletableFuture<Entry> byId(SchemaId id, SchemaType type) {
    return id instanceof SchemaId.Id number && number.id() >= 1 && number.id() <= entries.size()
        ? CompletableFuture.completedFuture(entries.get(number.id() - 1))
        : CompletableFuture.failedFuture(
            new GofkaException.BadData("the registry in memory has no schema " + id, null));
  }

  @Override
  public CompletableFuture<Found> find(Wanted wanted) {
    return CompletableFuture.supplyAsync(() -> new Found(add(wanted), true), RemoteSchemas.THREADS);
  }

  private synchronized Entry add(Wanted wanted) {
    return bySource.computeIfAbsent(
        wanted.text().get().source(),
        source -> {
          var entry = new Entry(entries.size() + 1, source.type(), Languages.parse(source));
          entries.add(entry);
          return entry;
        });
  }

  @Override
  public void close() {}
}
