/**
 * Starts and stops a node.
 *
 * <p>Start with {@link GofkaNode}: it deploys all verticles in order, as {@link Stages}, and stops
 * them in reverse order. {@link EventLoops} decides which event loop each verticle runs on: log
 * shards share data loops with client connections, and everything that decides about other nodes
 * runs on the control loop.
 *
 * <p>A node gets its clock and its disks from a {@link Machine}: the real one, or one for tests, on
 * which it can be killed while the process goes on.
 *
 * <ul>
 *   <li>{@code config}: reads YAML, properties and environment, also as written for Kafka's images.
 *   <li>{@code description}: what nodes tell {@code gofka doctor} about themselves.
 *   <li>{@code directory}: the data directory.
 *   <li>{@code listener}: opens and alters Kafka listeners.
 *   <li>{@code login}: checks logins and creates the first users.
 *   <li>{@code metrics}: {@code /metrics} and {@code /health}.
 *   <li>{@code packaging}: a step of the build that makes the start faster.
 *   <li>{@code recovery}: a stopped node's part in a recovery of the metadata.
 * </ul>
 */
package io.gofka.node;
