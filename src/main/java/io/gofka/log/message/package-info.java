/**
 * Requests to the log shards over the event bus, and their answers.
 *
 * <p>Every request carries partitions of one shard; {@link LogShards} tells which shard has a
 * partition. {@link AppendRecords} and {@link ReadRecords} are what Produce and Fetch send; the
 * others find offsets, delete records, describe or move logs, or serve mirrors. {@link
 * LogAddresses} lists the handler and the errors of each request.
 */
package io.gofka.log.message;
