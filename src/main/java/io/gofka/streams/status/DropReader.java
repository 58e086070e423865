package io.gofka.streams.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.streams.status.StatusReader.LastValues;
import java.util.ArrayList;
import java.util.List;

/**
 * Folds the committed records of {@code APP.dropcounts}, in bounded memory. Never throws. For one
 * thread.
 */
public final class DropReader {
  /** A task has one key, and more only until it has taken over those of its earlier openings. */
  private static final int MAX_KEYS = 20_000;

  private final DropRecords records;
  private final LastValues values;

  public DropReader(DropRecords records) {
    this.records = records;
    this.values = new LastValues(records.prefix(), MAX_KEYS);
  }

  String topic() {
    return records.partition().topic();
  }

  /** The next record. Key and value may be {@code null}. */
  public void add(byte[] key, byte[] value) {
    if (key != null && key.length <= StatusReader.MAX_KEY_BYTES) {
      values.maybePut(new String(key, UTF_8), value);
    }
  }

  /** What the records so far say. Decodes them, so call it once they have been read. */
  public StoredDrops drops() {
    List<String> unread = new ArrayList<>();
    List<StoredDrops.Opening> openings =
        values.read((key, value) -> new StoredDrops.Opening(key, DropRecords.read(value)), unread);
    return new StoredDrops(
        openings, unread.stream().findFirst().map(why -> topic() + " has " + why));
  }
}
