package io.gofka.client.admin;

import io.gofka.common.TopicPartition;
import java.util.Map;

/**
 * A log directory, as its broker describes it.
 *
 * @param failed whether the broker has stopped using it after an error
 * @param cordoned whether it takes no new replicas
 * @param totalBytes size of its disk; negative if the broker doesn't tell it
 * @param usableBytes negative if the broker doesn't tell it
 * @param usedBytes of the replicas that were asked for, and of replicas that are moving into it
 * @param sizes in bytes, without the replicas that are moving into it
 */
public record DescribedDirectory(
    String path,
    boolean failed,
    boolean cordoned,
    long totalBytes,
    long usableBytes,
    long usedBytes,
    Map<TopicPartition, Long> sizes) {}
