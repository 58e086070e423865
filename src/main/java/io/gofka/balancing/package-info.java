/**
 * Self-balancing: the cluster moves replicas by itself, in batches.
 *
 * <p>Every broker has a {@link io.gofka.balancing.BalancingVerticle}. While self-balancing is on,
 * the active broker with the lowest id runs a {@code BalancerShell}, which asks the pure {@link
 * io.gofka.balancing.Balancer} every second what to do. The balancer has three parts: {@code
 * ClusterWatch} says whether moves may start, {@code NextBatch} chooses them with the planner of
 * {@code tools/balance}, and {@code BatchReview} decides which running moves must end.
 *
 * <p>Each decision is one {@link io.gofka.metadata.command.Commands#BALANCE_STEP}, which the
 * controller refuses if the metadata has changed in between. What a successor must know is in the
 * {@link io.gofka.metadata.image.BalancingImage}. Times are not stored, so a successor waits anew.
 *
 * <h2>When moves wait or end</h2>
 *
 * <p>The numbers are the defaults of {@code gofka.balance.*}. No move starts:
 *
 * <ul>
 *   <li>until 5 minutes after a node has started or stopped and its replicas have caught up. The
 *       wait for these replicas lasts at most an hour, and ends if the broker has a full disk.
 *   <li>while a broker with replicas has been down for less than 30 minutes, or while several such
 *       brokers are down. A dead broker counts until it has no replicas, so a replica that must
 *       stay on it keeps the next dead broker from being replaced.
 *   <li>during any other reassignment, and for 5 minutes after a reassignment or a change of a
 *       cordon.
 *   <li>while {@code gofka.recovery.hold} is set.
 * </ul>
 *
 * <p>The same conditions cancel the moves in progress, unless the new replica is already in sync.
 * Only the replacement of a dead broker's replicas goes on, until that broker returns or
 * self-balancing is switched off.
 *
 * <h2>What is moved</h2>
 *
 * <ul>
 *   <li>A partition without a leader keeps its replicas, because the dead broker may have the only
 *       complete log. A warning names these replicas.
 *   <li>A partition with fewer replicas than its {@code min.insync.replicas} is moved only from a
 *       dead broker, because it refuses {@code acks=all} during a move.
 *   <li>A move fills a disk to at most 75%, and a replacement to 80%. A move is cancelled if its
 *       new disk passes 85%. These levels follow {@code gofka.balance.disk.percent}; with 100,
 *       moves may use all free space. A broker's fullest log directory counts, unless it is
 *       cordoned.
 *   <li>No topic moves to a broker whose defaults delete more of it. A warning names the setting.
 *   <li>A broker with a failed log directory gets no replicas, and moves to it are cancelled.
 *   <li>With {@code auto.leader.rebalance.enable=false}, moves change the preferred leaders, but
 *       don't elect them.
 * </ul>
 *
 * <h2>An operator's changes</h2>
 *
 * <ul>
 *   <li>An operator's reassignments are never cancelled, and no dead broker is replaced until they
 *       end. A partition that was moved into fewer racks stays there until a broker joins.
 *   <li>A drained broker isn't filled again, but may get replicas of a dead broker, from a full
 *       disk, or for its rack.
 *   <li>A cancelled move starts again after 5 minutes, unless its topic is excluded.
 *   <li>Throttles that were set while the cluster runs take precedence, and stay.
 * </ul>
 */
package io.gofka.balancing;
