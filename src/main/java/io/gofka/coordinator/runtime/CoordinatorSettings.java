package io.gofka.coordinator.runtime;

import io.gofka.protocol.record.compression.Codec;

/**
 * What the runtime has to know about one kind of coordinator.
 *
 * @param topic the internal topic that keeps its records
 * @param commitTimeoutMs how long requests wait until their records are committed; after that they
 *     fail with a retriable error
 * @param loadBufferSize bytes read at once when a partition is loaded
 * @param compression how records are written
 */
public record CoordinatorSettings(
    String topic, int commitTimeoutMs, int loadBufferSize, Codec compression) {}
