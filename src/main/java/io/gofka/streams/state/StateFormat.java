package io.gofka.streams.state;

import io.gofka.client.value.StoredRecord;
import java.util.ArrayList;
import java.util.List;

/** What the keys of a state are. */
public enum StateFormat {
  /** The keys of the table, by their codec. */
  TABLE,
  /** {@link TimedKey}s. */
  TIMED;

  /** Where the row of a key is: in a table, or in the state of {@code process}. */
  public Bytes keyOfRow(byte[] key) {
    return this == TABLE ? new Bytes(key) : TimedKey.of(EntryKind.STATE, key).bytes();
  }

  /** The other way round. */
  public byte[] rowOf(Bytes stored) {
    return this == TABLE ? stored.array() : TimedKey.parse(stored).key();
  }

  public KeyRange allRows() {
    return this == TABLE ? KeyRange.ALL : TimedKey.all(EntryKind.STATE);
  }

  /** Whether an entry of the store is in the changelog, too. */
  public boolean isLogged(Bytes stored) {
    return this == TABLE || !TimedKey.isByTime(stored);
  }

  /**
   * What records of the changelog change in the store. Needs no reads.
   *
   * @throws UnknownFormatException when one isn't of this format
   */
  public List<StateEntry> restore(List<StoredRecord> changelog) {
    List<StateEntry> entries = new ArrayList<>(changelog.size());
    for (StoredRecord record : changelog) {
      if (record.key() == null
          || (this == TIMED && (record.key().length == 0 || record.key()[0] < 0))) {
        throw new UnknownFormatException(
            "%s-%s has a record at offset %s without a key of a state"
                .formatted(record.topic(), record.partition(), record.offset()));
      }
      Bytes key = new Bytes(record.key());
      entries.add(new StateEntry(key, record.value()));
      if (this == TIMED) {
        TimedKey timed = TimedKey.parse(key);
        if (timed.kind().hasTime) {
          entries.add(
              new StateEntry(timed.byTime(), record.value() == null ? null : Bytes.EMPTY.array()));
        }
      }
    }
    return entries;
  }
}
