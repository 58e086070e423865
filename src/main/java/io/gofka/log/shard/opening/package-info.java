/**
 * Damage that keeps a log from being opened: in batches that no index covers, or from which the
 * state of producers has to be rebuilt. The lost batches may have had transaction markers, sequence
 * numbers or a new leader epoch. So the file is put right first, and then opened as usual.
 *
 * <ul>
 *   <li>A replica stays unopened, and {@link ShardPatches} asks the other replicas for the batches.
 *       Unopened replicas answer too, see {@link UnopenedCopy}. A {@link UnopenedPatch} proves that
 *       the batches are the right ones, and writes them.
 *   <li>If no copy fits and another replica leads, the log is set aside and copied again.
 *   <li>Without another replica, or on an operator's word, {@link LastResort} gives records up.
 * </ul>
 */
package io.gofka.log.shard.opening;
