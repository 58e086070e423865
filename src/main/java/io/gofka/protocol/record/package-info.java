/**
 * Record batches (magic 2): their header, a topic's requirements for them, their records and
 * codecs.
 *
 * <p>Every record of a producer's batch is checked when it arrives ({@link
 * io.gofka.protocol.record.BatchValidator}), so that everything in a log can be read. After that, a
 * broker uses only the header ({@link io.gofka.protocol.record.RecordBatch}), except for compaction
 * and searches by timestamp. {@link io.gofka.protocol.record.RecordReader} and {@link
 * io.gofka.protocol.record.RecordBatchBuilder} also serve the parts of this node that read and
 * write records themselves.
 *
 * <p>{@code compression} has the codecs. {@link io.gofka.protocol.record.OldMessages} converts what
 * a client fetches in the formats before Kafka 0.11; a node stores and accepts only batches.
 */
package io.gofka.protocol.record;
