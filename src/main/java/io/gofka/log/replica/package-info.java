/**
 * Leading and following partitions: what is committed, which ISR a leader proposes, where a
 * follower's log has to be truncated. The log shards in {@code io.gofka.log} own the logs and run
 * these cores.
 *
 * <p>A follower begins a session at the end of its log; the leader compares leader epochs and
 * either tells the follower where to truncate its log, or pushes all records from there on. The
 * follower acknowledges what is as durable as the topic requires. Sources: Kafka's replication
 * (KIP-101, KIP-279, KIP-497, KIP-595, KIP-841, KIP-903, KIP-966).
 */
package io.gofka.log.replica;
