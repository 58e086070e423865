package io.gofka.dashboard.area.message;

import io.gofka.client.KafkaRecord;
import io.gofka.coordinator.group.GroupRecordText;
import io.gofka.coordinator.share.state.ShareRecordText;
import io.gofka.metadata.image.TopicImage;
import io.gofka.tools.inspect.DecodedRecord;
import io.gofka.tools.inspect.RecordFilter;
import io.gofka.tools.inspect.SchemaText;
import io.gofka.tools.letters.LetterOrigin;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;

/**
 * A record as a table shows it.
 *
 * @param shown {@code {at, partition, offset, key, value, size, cells, origin}}; key and value are
 *     texts, or {@code {hex}} when they are none, and missing when the record has none. {@code
 *     cells} has the columns that the record has; {@code origin} is the topic that a dead letter
 *     came from; {@code keySchema} and {@code valueSchema} name their schemas
 */
record RecordRow(long atMs, int partition, long offset, JsonObject shown) {
  private static final int KEY_BYTES = 80;
  private static final int VALUE_BYTES = 240;
  private static final int HEX_BYTES = 24;

  /** Oldest first; records of the same time by partition. */
  static final Comparator<RecordRow> BY_TIME =
      Comparator.comparingLong(RecordRow::atMs)
          .thenComparingInt(RecordRow::partition)
          .thenComparingLong(RecordRow::offset);

  static RecordRow of(DecodedRecord decoded, Selection selection) {
    KafkaRecord<byte[], byte[]> record = decoded.stored();
    JsonObject shown =
        new JsonObject()
            .put("at", record.timestamp().toEpochMilli())
            .put("partition", record.partition())
            .put("offset", record.offset())
            .put("size", size(record));
    put(shown, "key", readable(decoded.key(), decoded.keySchema()), selection.filter(), KEY_BYTES);
    put(
        shown,
        "value",
        readable(decoded.value(), decoded.valueSchema()),
        selection.filter(),
        VALUE_BYTES);
    decoded.keySchema().ifPresent(schema -> shown.put("keySchema", schema.label()));
    decoded.valueSchema().ifPresent(schema -> shown.put("valueSchema", schema.label()));
    if (!selection.columns().isEmpty()) {
      shown.put("cells", cells(decoded, selection));
    }
    LetterOrigin.of(record.headers()).ifPresent(origin -> shown.put("origin", origin.topic()));
    meaning(record).ifPresent(text -> shown.put("key", text.about()).put("value", text.said()));
    return new RecordRow(
        record.timestamp().toEpochMilli(), record.partition(), record.offset(), shown);
  }

  private static byte[] readable(byte[] data, Optional<SchemaText> schema) {
    return schema.flatMap(SchemaText::json).isPresent()
        ? RecordText.ofJson(new String(data, StandardCharsets.UTF_8))
        : data;
  }

  private static JsonObject cells(DecodedRecord record, Selection selection) {
    JsonObject cells = new JsonObject();
    for (var column : selection.columns()) {
      column
          .cell(record)
          .map(cell -> cell.text().getBytes(StandardCharsets.UTF_8))
          .ifPresent(text -> put(cells, column.name(), text, selection.filter(), KEY_BYTES));
    }
    return cells;
  }

  /** The cluster's own records about groups are bytes that only it can read. */
  static Optional<GroupRecordText> meaning(KafkaRecord<byte[], byte[]> record) {
    if (record.topic().equals(TopicImage.SHARE_GROUP_STATE) && record.key() != null) {
      return ShareRecordText.of(record.key(), record.value())
          .map(text -> new GroupRecordText(text.about(), text.said()));
    }
    return record.topic().equals(TopicImage.CONSUMER_OFFSETS) && record.key() != null
        ? GroupRecordText.of(record.key(), record.value())
        : Optional.empty();
  }

  private static void put(
      JsonObject shown, String name, byte[] bytes, RecordFilter filter, int length) {
    if (bytes != null) {
      Object text =
          RecordText.excerpt(bytes, filter.indexIn(bytes), length)
              .<Object>map(found -> found)
              .orElseGet(() -> new JsonObject().put("hex", RecordText.hex(bytes, HEX_BYTES)));
      shown.put(name, text);
    }
  }

  /** Bytes of key, value and headers, before compression. */
  static long size(KafkaRecord<byte[], byte[]> record) {
    long size = length(record.key()) + length(record.value());
    for (var header : record.headers()) {
      size += header.name().length() + length(header.value());
    }
    return size;
  }

  private static long length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  String id() {
    return partition + "-" + offset;
  }
}
