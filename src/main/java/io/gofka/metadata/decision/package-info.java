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
 */
package io.gofka.metadata.decision;
