/**
 * Fetches records ahead of what their users take, and finds the offsets of positions.
 *
 * <p>{@link io.gofka.client.fetch.Fetcher} sends the requests that {@code FetchPlan} decides on:
 * which partitions have room, which node has them, and whether it may wait for new records. What
 * comes back stays as it is until it is taken: {@code PartitionBuffer} holds the answers, {@code
 * FetchedBatches} leaves out what readers must not see, and {@code BatchRecords} decodes one record
 * at a time. Before that, {@link io.gofka.client.fetch.OldFormats} turns messages from before Kafka
 * 0.11 into batches.
 *
 * <p>{@link io.gofka.client.fetch.Reader} reads ranges without a group: {@code RecordMixer} takes
 * from all partitions in turn, and {@code SubscriberQueue} hands the records to the subscriber's
 * context. {@link io.gofka.client.fetch.RawFetcher} gives batches as they are stored, and {@link
 * io.gofka.client.fetch.SessionFetcher} whole answers for many partitions.
 */
package io.gofka.client.fetch;
