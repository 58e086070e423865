/**
 * The state of any Kafka cluster, polled with the client for {@code gofka dashboard}.
 *
 * <p>{@link io.gofka.dashboard.remote.PolledCluster} gives the views what a node would give them:
 * an image, and a report of each broker. Each class {@code Polled…} keeps one subject current. Its
 * {@code Poll} has one question in flight at most, and knows why there is no current answer. Pauses
 * grow with the size of a subject, so that a larger cluster gets older figures and hardly more
 * load. Figures without a current answer are left out of the reports.
 *
 * <p>Everything here runs on the event loop of the dashboard. {@code Source} crosses over to the
 * event loop of the client.
 */
package io.gofka.dashboard.remote;
