/**
 * Backups in a folder or a bucket, and their restore. Apart from {@code api}, everything here runs
 * in the command line.
 *
 * <ul>
 *   <li>{@code format}: the objects of a backup, byte by byte
 *   <li>{@code store}: reads, checks and deletes the objects
 *   <li>{@code run}: a round, which copies new batches by the rules of mirrors and writes a point
 *   <li>{@code restore}: plans a restore, and sends a point's batches to the leaders
 *   <li>{@code api}: the brokers' handlers for a hold and for a restore
 * </ul>
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>A point is written after its packs are durable. Packs never change, and only {@code forget}
 *       changes a point. So a command may be killed at any moment, and two runs may overlap.
 *   <li>A point expires only when a later complete point is older than {@code --keep}. A pack is
 *       deleted only if all remaining points could be read, none needs it, and it is a day old. A
 *       failed round deletes its own packs at once, unless a point may name them. Points keep their
 *       order when the clock jumps, and a jump makes no point older.
 *   <li>A complete point has every record that the cluster had from the round's start to its end.
 *   <li>A point keeps its {@link io.gofka.backup.format.Guarantee}. A round that can't prove a
 *       level names a lower level, and the cause.
 *   <li>A restore writes only to topics that it has created. Batches and offsets equal the
 *       source's, except for leader epochs. Topics take clients' records only when they are whole.
 *   <li>Aborted records never become committed. A restore aborts transactions that were open.
 * </ol>
 */
package io.gofka.backup;
