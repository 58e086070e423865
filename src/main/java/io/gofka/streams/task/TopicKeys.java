package io.gofka.streams.task;

import io.gofka.client.send.Murmur2;
import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.state.StateFormat;
import io.gofka.streams.state.StoredState;
import io.gofka.streams.topology.Source;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The keys in one partition of an input table, as a Bloom filter: a key that it calls missing is
 * missing, but among millions of keys it can overlook a missing key. Runs the user's key codec.
 */
public final class TopicKeys {
  private static final int MAX_BITS = 1 << 25;
  private static final int BITS_PER_OFFSET = 1 << 10;
  private static final int PROBES = 3;
  private static final int PAGE_ROWS = 1_000;
  private static final int MAX_EXAMPLES = 10;

  /** Stored rows whose keys the partition lacks. */
  public record Missing(long rows, List<String> examples) {}

  private final Source<?, ?> source;
  private final int size;
  private final BitSet bits = new BitSet();

  /**
   * @param endOffset of the partition
   */
  public TopicKeys(Source<?, ?> source, long endOffset) {
    this.source = source;
    this.size = (int) Math.min(MAX_BITS, (endOffset + 1) * BITS_PER_OFFSET);
  }

  /** Can be repeated after a codec's outage. */
  public void add(List<StoredRecord> records) {
    for (StoredRecord record : records) {
      if (record.key() != null) {
        bitsOf(storedKey(record)).forEach(bits::set);
      }
    }
  }

  private byte[] storedKey(StoredRecord record) {
    try {
      StoredRecord read = PlacedCodec.withIdsInData(record, source.topic());
      return Datum.inputKey(read.key(), source.topic().key(), read.headers()).bytes();
    } catch (RuntimeException failure) {
      if (CodecFailures.isOutage(failure)) {
        throw failure;
      }
      return record.key(); // The failure policy applies when the task reads it.
    }
  }

  private IntStream bitsOf(byte[] key) {
    long first = Murmur2.hash(key);
    long step = Arrays.hashCode(key);
    return IntStream.range(0, PROBES).map(probe -> Math.floorMod(first + probe * step, size));
  }

  public Missing missingOf(StoredState table, StateFormat format) {
    long rows = 0;
    List<String> examples = new ArrayList<>();
    KeyRange rest = format.allRows();
    List<StateEntry> page;
    do {
      page = table.scan(rest, PAGE_ROWS);
      for (StateEntry entry : page) {
        byte[] key = format.rowOf(entry.key());
        if (!bitsOf(key).allMatch(bits::get) && ++rows <= MAX_EXAMPLES) {
          examples.add(String.valueOf(Datum.storedKey(key, source.topic().key()).value()));
        }
        rest = rest.after(entry.key());
      }
    } while (page.size() == PAGE_ROWS);
    return new Missing(rows, examples);
  }
}
