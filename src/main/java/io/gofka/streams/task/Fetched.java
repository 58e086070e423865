package io.gofka.streams.task;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import java.util.List;

/**
 * What an answer to a fetch has brought for one input; also one without records counts.
 *
 * @param records committed ones, in order
 * @param position the offset behind them, and behind the markers and aborted records that follow
 * @param asked when the fetch was sent
 */
public record Fetched(
    TopicPartition partition,
    List<StoredRecord> records,
    long position,
    long lastStableOffset,
    long highWatermark,
    Now asked) {}
