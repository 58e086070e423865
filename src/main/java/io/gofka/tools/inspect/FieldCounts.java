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
  public record Row(List<FieldValue> values, long count) {}

  private final List<Field> fields;
  private final Map<List<FieldValue>, Long> counts = new HashMap<>();
  private final long maxBytes;
  private long usedBytes;
  private long uncounted;

  private FieldCounts(List<Field> fields, long maxBytes) {
    this.fields = fields;
    this.maxBytes = maxBytes;
  }

  /**
   * @param fields with commas between them
   * @throws IllegalArgumentException with the place of the mistake and its remedy
   */
  public static FieldCounts by(String fields, long maxBytes) {
    if (fields.isBlank()) {
      throw new IllegalArgumentException("Name a field to count by, such as value.country.");
    }
    return new FieldCounts(Field.list("fields", fields, FilterInput::field), maxBytes);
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
    if (bytes > maxBytes - usedBytes) {
      uncounted++;
    } else {
      usedBytes += bytes;
      counts.put(values, 1L);
    }
  }

  /** The most frequent values come first. */
  public List<Row> rows() {
    Comparator<Row> order = Comparator.comparingLong(Row::count).reversed();
    for (int i = 0; i < fields.size(); i++) {
      int index = i;
      order = order.thenComparing(row -> row.values.get(index).text());
    }
    return counts.entrySet().stream()
        .map(entry -> new Row(entry.getKey(), entry.getValue()))
        .sorted(order)
        .toList();
  }

  /** An estimate of the heap that the counts take. */
  public long usedBytes() {
    return usedBytes;
  }

  /** The number of records whose values found no room. */
  public long uncounted() {
    return uncounted;
  }
}
