/**
 * Writes records that a share group has given up to its dead-letter topic (KIP-1191). The share
 * partition decides which records these are, and repeats its request until it succeeds.
 *
 * <p>Each dead letter has the headers {@code __dlq.errors.topic}, {@code __dlq.errors.partition},
 * {@code __dlq.errors.offset}, {@code __dlq.errors.group}, {@code __dlq.errors.delivery.count} and
 * {@code __dlq.errors.message} (the reason), all as text. Its timestamp is the time of writing. Its
 * partition is that of the record, modulo the number of partitions.
 *
 * <p>For a group that names no topic, {@code TopicChoiceShell} takes {@code dlq.GROUP}, or else the
 * topic that all groups share, and has it created. These letters also have the header {@code
 * __dlq.errors.topic.id}, so that nobody takes a record of a later topic with that name for theirs.
 *
 * <ul>
 *   <li>The group's start offset passes a record only when all in-sync replicas have its dead
 *       letter. A new leader writes the waiting dead letters when a member first fetches from it.
 *   <li>A partition's delivery stops once {@code share.partition.max.record.locks} records wait for
 *       their dead letters. An empty {@code errors.deadletterqueue.topic.name}, or a reset of the
 *       group's offsets, drops the waiting dead letters.
 *   <li>A record that has been deleted meanwhile, or that exceeds the dead-letter topic's {@code
 *       max.message.bytes} (or 16 MiB) with or without compression, gets a dead letter with only
 *       these headers, and a warning in the log.
 * </ul>
 */
package io.gofka.coordinator.share.deadletter;
