package io.gofka.client.transaction;

import io.gofka.client.group.Committer;
import io.gofka.client.group.StartingPoint;
import io.gofka.common.TopicPartition;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The offsets that a group member commits with a transaction.
 *
 * @param offsets each the next one to be read
 * @param metadata stored with each offset
 * @param committer asked before each attempt, since the generation may change; throws an {@link
 *     io.gofka.common.ApiException} when the member can't commit these offsets now
 */
public record ConsumedOffsets(
    String group,
    Map<TopicPartition, StartingPoint> offsets,
    Map<TopicPartition, String> metadata,
    Supplier<Committer> committer) {}
