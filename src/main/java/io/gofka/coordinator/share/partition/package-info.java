/**
 * What the leader of a partition does for share groups (KIP-932): it locks records for members,
 * counts their deliveries, and takes acknowledgements. A share partition is one partition as one
 * group sees it.
 *
 * <p>{@code SharePartition} is the core, and has the states of a record; {@code Runs} holds them,
 * and {@code Acquisition} chooses the records for a member.
 *
 * <p>{@link io.gofka.coordinator.share.partition.SharePartitionsVerticle} has a {@code
 * ShareGroupShell} for each group, and that a {@code SharePartitionShell} for each partition. An
 * {@code AcquireShell} is one fetch: it waits for its turn, reads the log, reserves records, has
 * their raised delivery counts written by {@code StateWritesShell}, and only then answers. That
 * write also fences a leader that has been replaced.
 *
 * <p>{@code message} has the requests.
 *
 * <h2>The order of keys</h2>
 *
 * <p>With {@code gofka.share.key.order}, an {@code OrderedReadShell} takes a fetch's turn. A worker
 * reads {@code RecordKeys} ahead, {@code KeyQueues} tells which records are the first of their key,
 * and {@code KeyOrder} bounds the look-ahead and chooses among these records. {@code ChosenBatches}
 * then encodes the batches for the answer.
 *
 * <h2>Records that make a member fail</h2>
 *
 * <p>When a member dies, all records that it holds use up a delivery. So that a bad record doesn't
 * take other records to the limit, the broker isolates it. Once a record has used half of its
 * deliveries (at least two), the broker sends it with fewer other records, half as many each time.
 * At its last delivery, a record is alone. With a delivery limit of 2, nothing is split.
 *
 * <h2>After a power failure or an unclean election</h2>
 *
 * <ul>
 *   <li>If a partition loses records, the group forgets their offsets, and gets the new records at
 *       these offsets. To notice such a loss, a single node with share groups raises its leader
 *       epochs at each start.
 *   <li>If a former leader is elected again and still has the lost records, they are delivered
 *       again.
 *   <li>If the group's start offset is past the first lost record, it moves back to that record's
 *       offset, even if you have set it by a reset. It stays only if you had reset it beyond the
 *       log's end, or while the partition had no leader.
 *   <li>If the group loses all its state for a partition, it gets no records from there until you
 *       reset its offsets. The leader logs that.
 * </ul>
 */
package io.gofka.coordinator.share.partition;
