package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.value.Place;
import io.gofka.client.value.TimeAsOffset;
import io.gofka.common.TopicPartition;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.function.Consumer;

/** The committed records of a topic between two places, for a command that must miss none. */
public final class WholeRange {
  private final ClientConnection connection;
  private final Gofka kafka;
  private final PartitionOffsets found;

  /**
   * @throws GofkaException if a partition can't be read
   */
  public WholeRange(ClientConnection connection, Gofka kafka, String topic, Place from, Place to) {
    this.connection = connection;
    this.kafka = kafka;
    var cluster = ClientParts.of(kafka).cluster();
    var layout = connection.await(cluster.loop().uni(() -> cluster.refreshNow(topic)));
    found =
        new PartitionOffsets.Lookup(connection, kafka, true).find(layout.partitions(), from, to);
    found
        .error()
        .ifPresent(
            error -> {
              throw new GofkaException.Refused(error.message(), error.code());
            });
    TimeAsOffset.refuse(from, found.ranges().starts().values());
    TimeAsOffset.refuse(to, found.ranges().ends().values());
  }

  /** The range has at most this many records. */
  public long offsetCount() {
    var starts = found.ranges().starts();
    return found.ranges().ends().entrySet().stream()
        .mapToLong(end -> Math.max(0, end.getValue() - starts.get(end.getKey())))
        .sum();
  }

  /** The partitions in which the range ends early, at an open transaction. */
  public Set<TopicPartition> heldBack() {
    return found.heldBack().keySet();
  }

  /**
   * Returns false if Ctrl-C has ended the reading.
   *
   * @throws GofkaException also if records are deleted before they are read
   */
  public boolean read(Consumer<KafkaRecord<byte[], byte[]>> action) {
    var reader = ClientParts.of(kafka).reader();
    var source = RangeSource.whole(reader, found.ranges(), connection.timeout());
    var run =
        new PrintRun(
            (record, out) -> action.accept(record),
            record -> true,
            OutputStream.nullOutputStream(),
            Long.MAX_VALUE);
    try {
      return run.run(source, kafka);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
