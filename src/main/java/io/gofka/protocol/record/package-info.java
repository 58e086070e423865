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
 * <p>{@code compression} has the codecs.
 */
package io.gofka.protocol.record;
