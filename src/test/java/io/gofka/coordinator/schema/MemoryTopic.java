package io.gofka.coordinator.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.coordinator.schema.SchemaAddresses.Entry;
import io.gofka.coordinator.schema.SchemaAddresses.Excerpt;
import io.gofka.coordinator.schema.SchemaAddresses.Exchange;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.Version;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.function.Executable;

/** A {@code _schemas} in memory, and one broker that reads and writes it. */
final class MemoryTopic {
  final UUID id = new UUID(1, 1);
  final TreeMap<Long, Entry> log = new TreeMap<>();
  final List<String> warnings = new ArrayList<>();
  private final long maxBytes;
  private long endOffset;
  LoadedTopic loaded;
  Function<SchemaSource, ParsedSchema> parser = Words::parse;

  MemoryTopic(long maxBytes) {
    this.maxBytes = maxBytes;
    restart();
  }

  void restart() {
    loaded = new LoadedTopic(id, new KnownIds(), maxBytes, warnings::add);
    read();
  }

  /** Keeps the last record of each key, and no tombstone but the last record. */
  void compact() {
    Map<String, Long> last = new HashMap<>();
    log.forEach((offset, entry) -> last.put(entry.key(), offset));
    log.headMap(log.lastKey())
        .entrySet()
        .removeIf(each -> !last.containsValue(each.getKey()) || each.getValue().value().isEmpty());
  }

  /** Turns the end of the log into a gap. */
  void giveUpFrom(long offset) {
    log.tailMap(offset).clear();
  }

  LoadedTopic.Progress read() {
    return loaded.read(excerpt(loaded.offset()));
  }

  /** As the leader. */
  Excerpt answer(Exchange asked) {
    if (asked.offset() == endOffset) {
      asked.entries().forEach(entry -> log.put(endOffset++, entry));
    }
    return excerpt(asked.offset());
  }

  private Excerpt excerpt(long from) {
    ByteBuf batches = Unpooled.buffer();
    log.tailMap(from)
        .forEach(
            (offset, entry) -> {
              ByteBuf batch =
                  new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
                      .add(
                          0, Optional.of(bytes(entry.key())), entry.value().map(MemoryTopic::bytes))
                      .build();
              new RecordBatch(batch, batch.readerIndex()).assign(offset, 0);
              batches.writeBytes(batch);
              batch.release();
            });
    if (from < endOffset && !log.containsKey(endOffset - 1)) {
      batches.writeBytes(Filler.withoutProducer(endOffset - 1, endOffset));
    }
    return new Excerpt(batches, from, endOffset, 0);
  }

  private static ByteBuf bytes(String text) {
    return Unpooled.wrappedBuffer(text.getBytes(UTF_8));
  }

  /** As somebody else, with ' for ". The broker hasn't read it yet. */
  void append(String key, String value) {
    log.put(
        endOffset++,
        new Entry(
            key.replace('\'', '"'),
            Optional.ofNullable(value).map(json -> json.replace('\'', '"'))));
  }

  <T> T commit(Decision<T> decision) {
    if (!decision.records().isEmpty()) {
      loaded.entries(decision.records(), endOffset).forEach(entry -> log.put(endOffset++, entry));
      read();
    }
    return decision.answer();
  }

  Queries queries() {
    return new Queries(loaded);
  }

  Changes changes() {
    return new Changes(loaded);
  }

  Registrations about(String subject, Schema schema, boolean normalize) {
    return new Registrations(loaded, parser, subject, schema, normalize);
  }

  Version register(String subject, Schema schema) {
    return commit(about(subject, schema, false).register(OptionalInt.empty(), OptionalInt.empty()));
  }

  Version register(String subject, String text, Reference... references) {
    return register(subject, Words.schema(text, references));
  }

  Version imported(String subject, String text, int id, int version, Reference... references) {
    return commit(
        about(subject, Words.schema(text, references), false)
            .register(OptionalInt.of(id), OptionalInt.of(version)));
  }

  void purge(String subject) {
    commit(changes().deleteSubject(subject, false));
    commit(changes().deleteSubject(subject, true));
  }

  void setMode(Mode mode, boolean force) {
    commit(changes().setMode(Optional.empty(), mode, force));
  }

  void setLevel(Optional<String> subject, Compatibility level) {
    commit(
        changes()
            .setConfig(
                subject, new Config(Optional.of(level), Optional.empty(), Optional.empty())));
  }

  /** Sets the further fields of a subject's config, with ' for ". */
  void configure(String subject, String json) {
    commit(
        changes()
            .setConfig(
                Optional.of(subject),
                new Config(
                    Optional.empty(), Optional.empty(), Optional.of(json.replace('\'', '"')))));
  }

  static String refused(int code, Executable call) {
    RegistryException refusal = assertThrows(RegistryException.class, call);
    assertEquals(code, refusal.code(), refusal.getMessage());
    return refusal.getMessage();
  }
}
