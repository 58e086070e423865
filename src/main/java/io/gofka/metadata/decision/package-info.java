/**
 * Decisions of the active controller: pure classes that turn a command and the current image into
 * records and a reply.
 *
 * <p>Start with {@link MetadataDecisions}, which hands each command to the class that decides it,
 * such as {@link TopicDecisions}. {@link PartitionChange} has the rules for the state of one
 * partition (replicas, ISR, leader); {@link PartitionSweep} applies them to all partitions when
 * brokers or settings have changed. {@link MirrorDecisions} has what users do with mirrors, {@link
 * MirrorUpdate} what nodes do with their topics. {@link TierSettings} gives tiered topics their
 * folders, {@link TierDecisions} moves their pointers and restores them.
 *
 * <p>{@link DefaultReplicas} and {@link DefaultMinIsr} decide how many replicas a topic gets, and
 * how many must be in sync, if nobody says so.
 *
 * <p>The rules for topics apply to new topics, added partitions, reassignments, and changes to the
 * settings of topics and brokers. Where a topic sets no value, the controller checks its own
 * default.
 *
 * <p>After a controller's start, {@link ProducerIdBlocks} skips to the next producer id that equals
 * the clock in milliseconds, modulo 2^33 (99 days). So a restored cluster continues past the ids
 * that it has forgotten, if the clock has passed these ids. An id counts as a millisecond, and a
 * starting broker takes 128 ids. Ids that get a minute ahead of the clock continue at a random id.
 *
 * <p>So only chance keeps the ids apart with a wrong clock, for ids older than 99 days, or after a
 * flood of new producers. With 10,000 forgotten ids, about one such restore in a million repeats an
 * id.
 *
 * <h2>Rules for mirrored and restored topics</h2>
 *
 * <p>Such a topic is created only if its name, partitions and replicas fit the rules for topics.
 * Its copied settings, and partitions that a mirror adds later, aren't checked.
 *
 * <h2>Cordons</h2>
 *
 * <ul>
 *   <li>A reassignment to a cordoned broker or directory fails with {@code
 *       INVALID_REPLICA_ASSIGNMENT}. Reassignments that have begun continue.
 *   <li>A new internal topic gets fewer replicas than configured if cordons leave too few brokers.
 *       It gets the missing replicas when the cordons are lifted.
 *   <li>If all brokers are cordoned, not even an internal topic can be created, so the cluster's
 *       first consumer group or transaction waits.
 *   <li>If all other directories of a broker have failed, it puts new partitions into a cordoned
 *       directory.
 * </ul>
 */
package io.gofka.metadata.decision;
