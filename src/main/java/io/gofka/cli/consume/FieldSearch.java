package io.gofka.cli.consume;

import io.gofka.client.KafkaRecord;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import io.gofka.tools.inspect.Columns;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordPrinter;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The first pass of {@code --columns 'value.*'}: finds the fields, and prints nothing. */
final class FieldSearch implements RecordPrinter {
  private final RecordDecoder decoder;
  private final Columns columns;
  private final Map<TopicPartition, Long> starts = new HashMap<>();
  private final Map<TopicPartition, Long> ends = new HashMap<>();
  private long misfits;
  private String firstMisfit;

  FieldSearch(RecordDecoder decoder, Columns columns) {
    this.decoder = decoder;
    this.columns = columns;
  }

  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) {
    TopicPartition partition = RecordSource.partitionOf(record);
    starts.merge(partition, record.offset(), Math::min);
    ends.merge(partition, record.offset() + 1, Math::max);
    if (!columns.learn(decoder.decode(record)) && misfits++ == 0) {
      firstMisfit = partition + "@" + record.offset();
    }
  }

  /** Where the records of this pass lie. After a limit, other records could have other fields. */
  OffsetRanges ranges() {
    return new OffsetRanges(starts, ends);
  }

  Optional<String> warning() {
    return misfits == 0
        ? Optional.empty()
        : Optional.of(
            "Warning: .* meets no JSON object in %s, first at %s. The cells of such records are empty. To see their content, add a column without .*, such as 'value'."
                .formatted(Counts.of(misfits, "record"), firstMisfit));
  }
}
