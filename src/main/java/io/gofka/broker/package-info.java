/**
 * What Kafka clients talk to.
 *
 * <ul>
 *   <li>{@code network}: the listeners: frames, logins, back-pressure, order of responses,
 *       connection limits.
 *   <li>{@code api}: one handler for each API key.
 *   <li>{@code telemetry}: the metrics that clients push: subscriptions, checks, latest values.
 *   <li>{@code validation}: checks produced records against the schema registry.
 * </ul>
 */
package io.gofka.broker;
