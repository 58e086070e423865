package io.gofka.tools.inspect;

import io.gofka.client.KafkaRecord;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The schemas that one reader of records was given for keys and values without an id. Thread-safe.
 */
public final class ChosenSchemas {
  static final ChosenSchemas NONE = new ChosenSchemas(Optional.empty(), Optional.empty());

  private final Optional<Future<ChosenSchema>> key;
  private final Optional<Future<ChosenSchema>> value;
  private final Future<Void> loaded;
  private final Map<String, String> firstMisfits = new ConcurrentSkipListMap<>();
  private volatile Consumer<String> listener = sentence -> {};

  public ChosenSchemas(Optional<Future<ChosenSchema>> key, Optional<Future<ChosenSchema>> value) {
    this.key = key;
    this.value = value;
    this.loaded = Future.all(Stream.concat(key.stream(), value.stream()).toList()).mapEmpty();
  }

  /** Fails if a schema can't be used. */
  public Future<Void> loaded() {
    return loaded;
  }

  boolean isLoaded() {
    return (key.isEmpty() && value.isEmpty()) || loaded.succeeded();
  }

  /** Where the first key and the first value are that didn't fit, and why they didn't. */
  public List<String> misfits() {
    return List.copyOf(firstMisfits.values());
  }

  /** The listener hears of each of the {@link #misfits}, as it is found. */
  public void onMisfit(Consumer<String> listener) {
    this.listener = listener;
  }

  /** Empty for a tombstone, and if no schema is chosen for this part. */
  Optional<SchemaText> read(String part, byte[] data) {
    return data == null
        ? Optional.empty()
        : (part.equals("key") ? key : value).map(Future::result).map(schema -> schema.read(data));
  }

  void noteMisfit(KafkaRecord<?, ?> record, String part, SchemaText text) {
    if (firstMisfits.containsKey(part)) {
      return;
    }
    String sentence =
        "The %s at %s-%s@%s doesn't fit %s. %s"
            .formatted(
                part,
                record.topic(),
                record.partition(),
                record.offset(),
                text.source(),
                text.problem().orElseThrow().reason());
    if (firstMisfits.putIfAbsent(part, sentence) == null) {
      listener.accept(sentence);
    }
  }
}
