/**
 * The schema registry of a broker. Its state is in {@code _schemas}, in the format of Confluent's
 * registry ({@code SchemaRecordFormat}).
 *
 * <p>{@link io.gofka.coordinator.schema.NodeRegistry} passes each call to {@code RegistryVerticle}.
 * That reads from the topic's leader what this broker's {@code LoadedTopic} lacks, and lets {@code
 * Queries}, {@code Registrations} or {@code Changes} decide by its {@code Subjects}. The records of
 * a change go to the {@code SchemaWriter} on the leader, which appends them only at the offset up
 * to which the broker had read. Otherwise the broker reads on and decides again. So every change
 * was decided with knowledge of all records before it, whoever wrote them.
 *
 * <h2>Storage and ids</h2>
 *
 * <p>The first change creates {@code _schemas}, with one partition and the replication factor and
 * {@code min.insync.replicas} of {@code transaction.state.log.*}. Each write is fsynced. A broker
 * loads the topic when its registry is first used, and sees every acknowledged change. Only a
 * permanently deleted id may be served a little longer. A call waits up to 15 seconds for the
 * topic's leader.
 *
 * <p>A deleted id is not reused, and {@code IMPORT} accepts it only for the same schema and
 * references. To ensure that, Gofka adds records of the type {@code NOOP}, which other registries
 * ignore.
 *
 * <p>The highest id is also in the cluster's metadata, so a new id needs the controller. That
 * includes ids from a mirror or another registry, once a broker has read them. If the topic is
 * deleted, new ids continue above the highest id. After a restart, brokers no longer know the
 * deleted schemas, so import only the original schemas under their ids.
 *
 * <h2>Topics of other registries</h2>
 *
 * <ul>
 *   <li>Subjects in contexts and unreadable records are skipped, and stay in the topic. The config
 *       of {@code :.__GLOBAL:} applies where no other is set.
 *   <li>If two schemas have the same id and differ in more than layout, the first counts. The log
 *       names the second, and the hand-over deletes it.
 *   <li>Only the first partition is read. A topic with more partitions can't be handed over.
 *   <li>An empty topic is Gofka's only if it sets {@code cleanup.policy=compact}, {@code
 *       compression.type=producer} and {@code unclean.leader.election.enable=false}.
 * </ul>
 */
package io.gofka.coordinator.schema;
