package io.gofka.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Computes the GUID of a schema: the MD5 of its text, references, metadata and rules, without
 * separators. Confluent's Java client computes the same GUID and writes it into records, so the
 * order of the parts is fixed.
 */
public final class Guids {
  public static final int BYTES = 16;

  private static final byte PRESENT = 1;

  private final MessageDigest digest;

  private Guids() {
    try {
      digest = MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException(missing);
    }
  }

  /** Ignores {@link Schema#storedGuid}. */
  public static UUID compute(Schema schema) {
    Guids guid = new Guids();
    guid.add(schema.text());
    for (Reference each : schema.references()) {
      guid.add(each.name() + each.subject());
      guid.digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(each.version()).flip());
    }
    schema.metadata().map(Guids::fields).ifPresent(guid::addMetadata);
    schema.ruleSet().map(Guids::fields).ifPresent(guid::addRules);
    return read(ByteBuffer.wrap(guid.digest.digest()));
  }

  public static UUID read(ByteBuffer bytes) {
    return new UUID(bytes.getLong(), bytes.getLong());
  }

  public static byte[] bytes(UUID guid) {
    return ByteBuffer.allocate(BYTES)
        .putLong(guid.getMostSignificantBits())
        .putLong(guid.getLeastSignificantBits())
        .array();
  }

  private static Map<String, Object> fields(String json) {
    return Json.decodeValue(json) instanceof JsonObject object ? object.getMap() : Map.of();
  }

  private void addMetadata(Map<String, Object> metadata) {
    digest.update(PRESENT);
    Stream.of("tags", "properties", "sensitive").map(metadata::get).forEach(this::add);
  }

  private void addRules(Map<String, Object> ruleSet) {
    digest.update(PRESENT);
    for (String phase : List.of("migrationRules", "domainRules", "encodingRules")) {
      if (ruleSet.get(phase) instanceof List<?> rules) {
        rules.forEach(rule -> addRule(rule instanceof Map<?, ?> fields ? fields : Map.of()));
      }
    }
    add(ruleSet.get("enableAt"));
  }

  private void addRule(Map<?, ?> rule) {
    Map<String, String> defaults = Map.of("kind", "TRANSFORM", "mode", "WRITEREAD");
    for (String field :
        "name doc kind mode type tags params expr onSuccess onFailure".split(" ", -1)) {
      add(rule.get(field) == null ? defaults.get(field) : rule.get(field));
    }
    if (rule.get("disabled") instanceof Boolean disabled && disabled) {
      digest.update(PRESENT);
    }
  }

  /** An object counts as a sorted map, and an array as a sorted set. */
  private void add(Object json) {
    if (json instanceof Map<?, ?> object) {
      for (Object name : new TreeSet<>(object.keySet())) {
        add(name);
        add(object.get(name));
      }
    } else if (json instanceof List<?> array) {
      array.stream().map(String::valueOf).distinct().sorted().forEach(this::add);
    } else if (json != null) {
      digest.update(json.toString().getBytes(UTF_8));
    }
  }
}
