package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.value.Place;
import io.gofka.client.value.TimeAsOffset;
import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The committed records of a topic between two places, for a command that must miss none. */
public final class WholeRange {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

  private final ClientConnection connection;
  private final Gofka kafka;
  private final PartitionOffsets found;

  /**
   * @throws GofkaException if a partition can't be read, or a transaction in the range stays open
   */
  public WholeRange(ClientConnection connection, Gofka kafka, String topic, Place from, Place to) {
    this.connection = connection;
    this.kafka = kafka;
    var cluster = ClientParts.of(kafka).cluster();
    var layout = connection.await(cluster.loop().uni(() -> cluster.refreshNow(topic)));
    var lookup = new PartitionOffsets.Lookup(connection, kafka, false);
    found = whole(lookup.find(layout.partitions(), from, to));
    TimeAsOffset.refuse(from, found.ranges().starts().values());
    TimeAsOffset.refuse(to, found.ranges().ends().values());
    awaitOpenTransactions(connection, kafka, found.ranges().ends());
  }

  private static PartitionOffsets whole(PartitionOffsets offsets) {
    offsets
        .error()
        .ifPresent(
            error -> {
              throw new GofkaException.Refused(String.join(" ", error.lines()), error.code());
            });
    return offsets;
  }

  /**
   * Waits until no transaction is open before these offsets, since committed records can lie behind
   * its first record.
   *
   * @throws GofkaException after the command's timeout
   */
  public static void awaitOpenTransactions(
      ClientConnection connection, Gofka kafka, Map<TopicPartition, Long> ends) {
    long deadlineMs = Clock.SYSTEM.nowMs() + connection.timeout().toMillis();
    List<TopicPartition> open = new ArrayList<>(ends.keySet());
    while (true) {
      var stable = connection.await(Tools.of(kafka).topics().lastStableOffsets(List.copyOf(open)));
      open.removeIf(partition -> stable.get(partition) >= ends.get(partition));
      if (open.isEmpty()) {
        return;
      }
      if (Clock.SYSTEM.nowMs() >= deadlineMs) {
        throw new GofkaException.Refused(
            "An open transaction holds records of %s back. See 'gofka transactions', or end the range earlier with --to"
                .formatted(PartitionOffsets.names(open)),
            "OPEN_TRANSACTION");
      }
      Uni.createFrom().voidItem().onItem().delayIt().by(CHECK_INTERVAL).await().indefinitely();
    }
  }

  /** The range has at most this many records. */
  public long offsetCount() {
    var starts = found.ranges().starts();
    return found.ranges().ends().entrySet().stream()
        .mapToLong(end -> Math.max(0, end.getValue() - starts.get(end.getKey())))
        .sum();
  }

  /**
   * Returns false if Ctrl-C has ended the reading.
   *
   * @throws GofkaException also if records are deleted before they are read
   */
  public boolean read(Consumer<KafkaRecord<byte[], byte[]>> action) {
    var reader = ClientParts.of(kafka).reader();
    var source = RangeSource.of(reader, found.ranges(), connection.timeout());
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
