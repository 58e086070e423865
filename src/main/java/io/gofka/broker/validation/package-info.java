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
 */
package io.gofka.broker.validation;
