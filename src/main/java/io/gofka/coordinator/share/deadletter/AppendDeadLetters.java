package io.gofka.coordinator.share.deadletter;

import io.gofka.common.TopicIdPartition;
import io.netty.buffer.ByteBuf;

/**
 * Appends one record batch to a dead-letter topic; answered when all in-sync replicas have it.
 *
 * @param brokerId the leader of the partition
 * @param batch on the heap; nobody has to release it
 */
public record AppendDeadLetters(int brokerId, TopicIdPartition partition, ByteBuf batch) {}
