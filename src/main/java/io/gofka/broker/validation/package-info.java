/**
 * Schema validation of produced records.
 *
 * <ol>
 *   <li>While a shard checks the form of a batch, a {@code BatchCheck} collects its schema ids.
 *   <li>{@code MatchCache} says whether the ids belong to the topic's subjects. For a topic that
 *       checks only ids, a valid batch ends here, without leaving the event loop.
 *   <li>A worker reads the records again, and {@code PartCheck} judges each key and value.
 *   <li>The batch has kept its place in the partition's queue. When its turn comes, the shard
 *       applies the verdict, unless the batch is in the log already.
 * </ol>
 *
 * <h2>Limits</h2>
 *
 * <p>A record beyond one of these limits is invalid:
 *
 * <ul>
 *   <li>A payload has at most 8 MiB after decompression, or the size of its batch.
 *   <li>A payload has at most 100 levels of nesting, and a JSON payload at most 200,000 values.
 *   <li>In a {@code pattern}, a group with alternatives is repeated at most about 30,000 times.
 *   <li>A batch has at most 1,000 different schema ids for keys, and 1,000 for values.
 *   <li>The check of a batch takes at most 10 seconds.
 * </ul>
 *
 * <p>A batch that waits 10 seconds for a worker gets {@code NOT_ENOUGH_REPLICAS}.
 *
 * <p>Brokers cache the registry's answers for five seconds. For that long, they may still accept a
 * permanently deleted schema id, or check plain JSON against the previous version.
 *
 * <p>For up to 1,000 topics, a broker keeps the number of invalid records and the last five
 * reasons. They are in memory, so a restart clears them.
 */
package io.gofka.broker.validation;
