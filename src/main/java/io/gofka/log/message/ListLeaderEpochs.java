package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;

/**
 * Asks the leader for the first offset of each leader epoch in its log, ascending. The last one is
 * its own.
 */
public record ListLeaderEpochs(TopicIdPartition partition, int currentLeaderEpoch) {}
