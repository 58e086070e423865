/** The state of any Kafka cluster, polled with the client for {@code gofka dashboard}. */
package io.gofka.dashboard.remote;
