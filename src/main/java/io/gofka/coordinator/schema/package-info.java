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
 */
package io.gofka.coordinator.schema;
