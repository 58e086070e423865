package io.gofka.tools.lag;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.FirstRecords;
import io.gofka.client.admin.FirstRecords.Range;
import io.gofka.common.TopicPartition;
import io.gofka.tools.lag.NextRecord.Kind;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Reads what logs have from given offsets on. Confined to the client's event loop. */
final class NextRecords {
  private final AdminCalls calls;

  NextRecords(AdminCalls calls) {
    this.calls = calls;
  }

  /**
   * The first records that consumers of one isolation level get.
   *
   * @param offsets as {@link FirstRecords#offsets} gives them
   */
  private record Visible(
      Map<TopicPartition, Long> ends, Map<TopicPartition, OptionalLong> offsets) {}

  Future<Map<TopicPartition, NextRecord>> find(Map<TopicPartition, Long> from) {
    // In this order, a last stable offset below the high watermark proves an open transaction.
    return visible(from, false)
        .compose(
            all ->
                visible(from, true)
                    .map(
                        committed ->
                            from.keySet().stream()
                                .collect(
                                    Collectors.toMap(
                                        it -> it, it -> next(it, from.get(it), all, committed)))));
  }

  private Future<Visible> visible(Map<TopicPartition, Long> from, boolean readCommitted) {
    return calls
        .offsets(readCommitted)
        .latest(from.keySet())
        .compose(
            ends -> {
              List<Range> ranges =
                  from.keySet().stream()
                      .map(it -> new Range(it, from.get(it), ends.get(it)))
                      .toList();
              return FirstRecords.offsets(calls.cluster(), ranges, readCommitted)
                  .map(offsets -> new Visible(ends, offsets));
            });
  }

  private static NextRecord next(
      TopicPartition partition, long from, Visible all, Visible committed) {
    long lastStableOffset = committed.ends.get(partition);
    // Only a consumer with read_uncommitted gets past the last stable offset.
    Visible read = from > lastStableOffset ? all : committed;
    if (!read.offsets.containsKey(partition)) {
      return new NextRecord(Kind.UNREADABLE, from);
    }
    OptionalLong record = read.offsets.get(partition);
    OptionalLong aborted =
        all.offsets.getOrDefault(partition, OptionalLong.empty()).stream()
            .filter(offset -> offset < record.orElse(lastStableOffset))
            .findFirst();
    if (record.isPresent()) {
      return new NextRecord(Kind.RECORD, record.getAsLong(), aborted);
    }
    return read.ends.get(partition) < all.ends.get(partition)
        ? new NextRecord(Kind.OPEN_TRANSACTION, lastStableOffset, aborted)
        : new NextRecord(Kind.NONE, from, aborted);
  }
}
