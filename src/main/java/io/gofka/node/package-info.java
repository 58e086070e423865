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
 *
 * <h2>Parts of the heap</h2>
 *
 * <p>Each kind of state that clients create is limited to a part of the maximum heap. Nothing is
 * reserved, and the parts add up to more than the heap. Each embedded node gets the full limits,
 * and never ends its process.
 *
 * <ul>
 *   <li>Producers take 1/8, divided among the log shards. Open transactions may take half of that;
 *       further transactions get {@code POLICY_VIOLATION}.
 *   <li>Indexes of segments and their aborted transactions take 1/4, divided among the log shards.
 *       At the limit, indexes of complete segments are read again when needed, and the largest
 *       active segments are rolled early.
 *   <li>Fetch sessions and share sessions take 1/16 each. A share session may have 100 partitions
 *       that the broker doesn't know. The partitions that share groups read take 1/8.
 *   <li>Groups with their offsets, transactional ids, and the stored state of share groups take 1/4
 *       each, and 1/2 together. At the limit, existing offsets can still be changed, and all stored
 *       state is loaded.
 *   <li>Members, assignments, offset metadata, open transactions and delivery states may take 1/16
 *       more each. The first member of a group that has only offsets, and the leader epochs in
 *       share state, may take 1/32 more each. At these limits, requests get {@code
 *       POLICY_VIOLATION}, and computed assignments and deliveries wait for memory.
 *   <li>Schemas take 1/8. A broker loads twice as much; above that, its registry fails.
 *   <li>Records from the bucket take 1/4, mostly outside the heap. At the limit, readers take
 *       turns.
 *   <li>The elements in the lists of one request take 1/2. A larger request closes its connection.
 * </ul>
 *
 * <p>Direct buffers may take as much as the heap, or {@code -XX:MaxDirectMemorySize}. In a
 * container, they take at most its memory limit minus the heap and 100 MB, but at least an eighth
 * of the limit.
 */
package io.gofka.node;
