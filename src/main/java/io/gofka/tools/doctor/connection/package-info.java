/**
 * Why a client can't connect to a Kafka cluster. These classes block.
 *
 * <p>{@link io.gofka.tools.doctor.connection.ConnectionChecks} has the order of the steps. {@code
 * AddressCheck} follows one address through name, port, TLS and login. A server seldom says why it
 * closes a connection, so after a failure {@code PortProbes} tries what else the port answers.
 */
package io.gofka.tools.doctor.connection;
