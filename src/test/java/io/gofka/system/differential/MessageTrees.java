package io.gofka.system.differential;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/** Turns a session's messages into trees in which ids and times are the same for both clusters. */
final class MessageTrees {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** Fields of which only the presence of a value is compared. */
  private static final Set<String> MASKED = Set.of("clusterId", "controllerId");

  /** A number this close to the present was read from a clock. */
  private static final long CLOCK_RANGE_MS = Duration.ofDays(400).toMillis();

  /** The links of Kafka's collections. */
  private static final Set<String> NOT_ON_THE_WIRE = Set.of("next", "prev");

  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          List<Field> fields =
              Stream.of(type.getDeclaredFields())
                  .filter(
                      it ->
                          !Modifier.isStatic(it.getModifiers())
                              && !NOT_ON_THE_WIRE.contains(it.getName()))
                  .toList();
          fields.forEach(field -> field.setAccessible(true));
          return fields;
        }
      };

  private record NumericId(String field, long value) {}

  private final Names names;
  private final Map<Object, String> aliases = new HashMap<>();
  private final Map<String, Integer> aliasCounts = new HashMap<>();
  private final Set<String> maskedInStep = new HashSet<>();

  MessageTrees(Names names) {
    this.names = names;
  }

  /** See {@link Session#alias}. */
  void alias(String kind, Object id) {
    aliases.computeIfAbsent(
        keyOf(kind, id),
        key -> "<" + names.shorten(kind) + " " + aliasCounts.merge(kind, 1, Integer::sum) + ">");
  }

  private static Object keyOf(String field, Object id) {
    if (id instanceof Number number) {
      return new NumericId(field, number.longValue());
    }
    return id instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : id;
  }

  void mask(List<String> fields) {
    maskedInStep.addAll(fields);
  }

  void endStep() {
    maskedInStep.clear();
  }

  JsonNode of(Object message) {
    return tree("", message);
  }

  private JsonNode tree(String field, Object value) {
    if (value == null) {
      return JSON.nullNode();
    }
    if (value instanceof Message message) {
      return structure(message);
    }
    if (value instanceof MemoryRecords records) {
      return batches(records);
    }
    if (value instanceof Collection<?> elements) {
      ArrayNode list = JSON.arrayNode();
      elements.stream()
          .map(it -> tree(field, it))
          .filter(it -> !isOfOtherRun(it))
          .forEach(list::add);
      return list;
    }
    if (value instanceof RawTaggedField tagged) {
      return JSON.numberNode(tagged.tag());
    }
    return scalar(field, value instanceof ByteBuffer bytes ? Utils.toArray(bytes) : value);
  }

  private JsonNode scalar(String field, Object value) {
    if ((MASKED.contains(field) || maskedInStep.contains(field)) && !isNone(value)) {
      return JSON.textNode("<set>");
    }
    String alias = aliases.get(keyOf(field, value));
    if (alias != null) {
      return JSON.textNode(alias);
    }
    if (value instanceof Short code && field.endsWith("rrorCode")) {
      return JSON.textNode(Errors.forCode(code).name());
    }
    if (value instanceof Double fraction) {
      return JSON.numberNode(fraction);
    }
    if (value instanceof Number number) {
      boolean isTime =
          Math.abs(number.doubleValue() - (double) System.currentTimeMillis()) < CLOCK_RANGE_MS;
      return isTime ? JSON.textNode("<time>") : JSON.numberNode(number.longValue());
    }
    if (value instanceof Boolean flag) {
      return JSON.booleanNode(flag);
    }
    String text =
        value instanceof byte[] bytes
            ? new String(bytes, StandardCharsets.ISO_8859_1)
            : value.toString();
    return JSON.textNode(value.equals(Uuid.ZERO_UUID) ? "ZERO" : names.shorten(text));
  }

  private static boolean isNone(Object value) {
    return value.equals("")
        || value.equals(Uuid.ZERO_UUID)
        || (value instanceof Number number && number.longValue() < 0)
        || (value instanceof byte[] bytes && bytes.length == 0);
  }

  private boolean isOfOtherRun(JsonNode element) {
    for (JsonNode field : element) {
      if (field.isTextual() && names.isOfOtherRun(field.asText())) {
        return true;
      }
    }
    return false;
  }

  private JsonNode structure(Message message) {
    ObjectNode structure = JSON.objectNode();
    for (Field field : FIELDS.get(message.getClass())) {
      try {
        structure.set(field.getName(), tree(field.getName(), field.get(message)));
      } catch (IllegalAccessException impossible) {
        throw new LinkageError(field.toString(), impossible);
      }
    }
    if (message.unknownTaggedFields().isEmpty()) {
      structure.remove("_unknownTaggedFields");
    }
    return structure;
  }

  /** As for a client, a cut batch at the end doesn't count. */
  private JsonNode batches(MemoryRecords records) {
    ArrayNode batches = JSON.arrayNode();
    try {
      records.batches().forEach(batch -> describe(batch, batches.addObject()));
    } catch (RuntimeException malformed) {
      batches.add("malformed: " + malformed.getMessage());
    }
    return batches;
  }

  private void describe(RecordBatch batch, ObjectNode tree) {
    tree.put("offsets", batch.baseOffset() + ".." + batch.lastOffset());
    tree.put(
        "format",
        "v%d %s %s%s%s%s"
            .formatted(
                batch.magic(),
                batch.compressionType(),
                batch.timestampType(),
                batch.isTransactional() ? " transactional" : "",
                batch.isControlBatch() ? " control" : "",
                batch.isValid() ? "" : " corrupt"));
    tree.set("leaderEpoch", tree("leaderEpoch", batch.partitionLeaderEpoch()));
    tree.set("maxTimestamp", tree("maxTimestamp", batch.maxTimestamp()));
    tree.set("producerId", tree("producerId", batch.producerId()));
    tree.put("producerEpoch", batch.producerEpoch()).put("baseSequence", batch.baseSequence());
    ArrayNode records = tree.putArray("records");
    for (var record : batch) {
      ObjectNode fields = records.addObject().put("offset", record.offset());
      fields.set("timestamp", tree("timestamp", record.timestamp()));
      fields.set("key", tree("key", record.key()));
      fields.set("value", tree("value", record.value()));
      for (Header header : record.headers()) {
        fields.withArrayProperty("headers").add(header.key()).add(tree("value", header.value()));
      }
    }
  }
}
