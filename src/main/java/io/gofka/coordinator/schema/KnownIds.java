package io.gofka.coordinator.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What each id that this broker has ever read means, also after its schema or the whole topic is
 * deleted: records and caches may still have it. Any thread may use it.
 */
final class KnownIds {
  private static final int ENTRY_BYTES = 80;

  private final Map<Integer, Long> fingerprints = new ConcurrentHashMap<>();
  private final AtomicInteger highest = new AtomicInteger();

  /** It is stored, so it must stay the same in all releases. */
  static long fingerprint(Schema schema) {
    StringBuilder all = new StringBuilder(schema.type().name()).append('\0').append(schema.text());
    all.append('\0').append(schema.metadata().orElse(""));
    all.append('\0').append(schema.ruleSet().orElse(""));
    for (Reference each : schema.references()) {
      all.append('\0').append(each.name()).append('\0').append(each.subject());
      all.append('\0').append(each.version());
    }
    UUID hash = UUID.nameUUIDFromBytes(all.toString().getBytes(UTF_8));
    return hash.getMostSignificantBits() ^ hash.getLeastSignificantBits();
  }

  void add(int id, long fingerprint) {
    fingerprints.put(id, fingerprint);
    raiseTo(id);
  }

  void raiseTo(int id) {
    highest.accumulateAndGet(id, Math::max);
  }

  int highest() {
    return highest.get();
  }

  OptionalLong of(int id) {
    Long known = fingerprints.get(id);
    return known == null ? OptionalLong.empty() : OptionalLong.of(known);
  }

  /** See {@link SchemaAddresses#SCHEMAS_KNOWN_IDS}; a fingerprint that isn't known is 0. */
  Map<Integer, Long> tell(int id) {
    Map<Integer, Long> told = new HashMap<>();
    int top = highest();
    told.put(top, of(top).orElse(0));
    of(id).ifPresent(known -> told.put(id, known));
    return told;
  }

  void learn(Map<Integer, Long> told) {
    told.forEach(
        (id, fingerprint) -> {
          raiseTo(id);
          if (fingerprint != 0) {
            fingerprints.putIfAbsent(id, fingerprint);
          }
        });
  }

  long heapBytes() {
    return (long) ENTRY_BYTES * fingerprints.size();
  }
}
