/**
 * What all parts of a node stand on. The folders don't know each other, except for the bus, and for
 * the bucket's settings.
 *
 * <ul>
 *   <li>{@code bus}: the event bus, with typed addresses.
 *   <li>{@code disk}: files and folders, for everything that must outlive a crash.
 *   <li>{@code port}: the wait for a port that an outgoing connection holds.
 *   <li>{@code bucket}: objects in S3, for tiered storage.
 *   <li>{@code config}: Kafka's settings: names, types, defaults, meaning, validation.
 *   <li>{@code security}: who may do what.
 *   <li>{@code quota}: which quota applies to a client, what it has used, and how long it waits.
 * </ul>
 */
package io.gofka.platform;
