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
 *
 * <h2>Synced records</h2>
 *
 * <p>These rules also hold for unsynced records, if the machine hasn't restarted since they were
 * written. A start guesses nothing.
 *
 * <ul>
 *   <li>A replica stays offline while no replica leads and no copy fits, as when the other replicas
 *       have compacted these batches. No copy fits either if the damage hides the last header of a
 *       leader epoch, and no open replica has both that batch and the next intact.
 *   <li>If the damage hides a log's last headers, no copy fits that begins with a new leader epoch.
 *       A copy from a replica that may lack committed records fits only within the last leader's
 *       epoch. An operator can elect a leader without the damaged log.
 *   <li>A partition's only replica gets one damaged range, from the first damage to the last. If no
 *       intact batch shows where that range ends, the log ends before it, and the rest is set
 *       aside.
 *   <li>An only replica stays offline at an unreadable sector, at damage before its last segment,
 *       and where a transaction may have ended. After {@code gofka scrub --give-up}, its unreadable
 *       sector becomes a damaged range, unless a transaction may have ended there.
 *   <li>An only replica also stays offline if an unfinished write ends the batches behind a lost
 *       header, because a record's value may be a piece of another log.
 *   <li>If an operator gives that damage up, all later batches are set aside, and their offsets are
 *       used again.
 *   <li>An only replica whose segments lack synced batches stays offline. An operator can make
 *       these offsets a gap. If a transaction may have ended there, later batches are set aside.
 * </ul>
 *
 * <h2>Records that a power failure may have torn</h2>
 *
 * <p>The log ends at the damage. Usually the journal has the acknowledged records from there on, so
 * the cut bytes are dropped. Otherwise a replica keeps them in a {@code .damaged} file, and
 * elections don't count its log as whole. A partition's only replica then sets the intact batches
 * behind the damage aside.
 *
 * <p>The same holds after a kill for an unsynced batch whose length is too large, and whose CRC is
 * wrong too. If no intact batch follows, nothing tells that batch from an unfinished write.
 *
 * <h2>Leader epochs</h2>
 *
 * <p>No CRC protects a batch's leader epoch. A start corrects a last epoch that hasn't begun. An
 * epoch that has begun, and fits its neighbours, stays if no index covers it. In a log's last
 * batch, it makes the followers copy that batch again. An election ignores such an epoch if a
 * longer log has committed that batch, by its high watermark. After a power failure, the stored
 * high watermark is up to five seconds old. So a false epoch in the last seconds' batches can still
 * win, and the later records are set aside.
 *
 * <p>A follower with a false epoch copies its whole log again if the leader has compacted past the
 * follower's end. It can stay out of sync until its log is deleted if the epoch hasn't begun, and
 * the log was opened before the image had the broker's registration.
 */
package io.gofka.log.shard.opening;
