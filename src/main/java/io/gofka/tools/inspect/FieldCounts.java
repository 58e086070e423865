package io.gofka.tools.inspect;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts records by the values of some fields, in bounded memory. Each count is exact: when the
 * memory is used up, records with a new value are not counted. Confined to one thread.
 */
public final class FieldCounts {
  private static final int BYTES_OF_ROW = 100;
  private static final int BYTES_OF_VALUE = 80;

  /**
   * @param values a value for each field; {@link FieldValue#NULL} where a record lacks the field
   */
  public record Row(List<FieldValue> values, long count) {
    private String text() {
      return values.stream().map(FieldValue::text).toList().toString();
    }
  }

  private final List<Field> fields;
  private final Map<List<FieldValue>, Long> counts = new HashMap<>();
  private long freeBytes;
  private long uncounted;

  public FieldCounts(List<Field> fields, long maxBytes) {
    this.fields = List.copyOf(fields);
    this.freeBytes = maxBytes;
  }

  public List<Field> fields() {
    return fields;
  }

  public void add(DecodedRecord record) {
    List<FieldValue> values =
        fields.stream().map(field -> field.cell(record).orElse(FieldValue.NULL)).toList();
    if (counts.computeIfPresent(values, (known, count) -> count + 1) != null) {
      return;
    }
    long bytes =
        BYTES_OF_ROW
            + values.stream().mapToLong(value -> BYTES_OF_VALUE + 2L * value.text().length()).sum();
    if (bytes > freeBytes) {
      uncounted++;
    } else {
      freeBytes -= bytes;
      counts.put(values, 1L);
    }
  }

  /** The most frequent values come first. */
  public List<Row> rows() {
    return counts.entrySet().stream()
        .map(entry -> new Row(entry.getKey(), entry.getValue()))
        .sorted(Comparator.comparingLong(Row::count).reversed().thenComparing(Row::text))
        .toList();
  }

  /** The number of records whose values found no room. */
  public long uncounted() {
    return uncounted;
  }
}
