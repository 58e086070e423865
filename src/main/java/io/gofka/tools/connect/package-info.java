/**
 * Manages the connectors of any Kafka Connect cluster through the REST API of its workers, from
 * Kafka 2.8 on.
 *
 * <p>{@link Connectors} has all operations, and {@link WorkerConnection} sends their requests. An
 * {@link Overview} says whether data flows, in the same words for the command line, the dashboard
 * and the doctor.
 *
 * <p>A connector's secrets stay in this package: each setting, trace and message that leaves it has
 * passed {@link ConnectorSecrets}.
 */
package io.gofka.tools.connect;
