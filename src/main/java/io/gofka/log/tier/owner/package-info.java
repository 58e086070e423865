/**
 * All deletion in the bucket, and the proof that no other cluster needs the objects.
 *
 * <p>A cluster that is started from a copy of the disks has the same id, and its start looks like a
 * restart. So neither side wins: both upload, and each pauses the other's deletions.
 *
 * <ul>
 *   <li>{@link RoundsShell} puts this cluster's marks, and has the controllers judge all marks.
 *   <li>{@link LoansShell} blocks deletions in the other clusters' folders that restored topics
 *       read.
 *   <li>{@link SweepSchedule} says which folders may have objects that have waited for the delete
 *       delay, a {@link Sweep} finds their keys, and the {@link SweepShell} deletes them after one
 *       more round.
 *   <li>{@link ClaimPreview} shows what an operator's claim would give up.
 * </ul>
 *
 * <p>{@link OwnerShell} runs them for one broker.
 *
 * <p>A cluster writes a mark into {@code <cluster id>/marks/} before its first upload, and then
 * every minute. Restarts, new addresses and outages cause no conflict. After a change of bucket or
 * prefix, uploads wait for a claim, or until the brokers find the cluster's latest mark there. The
 * delete delay also applies to replaced manifests, and to the remains of interrupted uploads.
 *
 * <p>A claim also allows deletions in folders that another cluster has restored topics from. If
 * that cluster runs, it pauses these deletions again. A claim never deletes folders that only the
 * copy has created, or that a recovery has assigned to no topic. {@code gofka tiered restore} lists
 * these folders, and the operator deletes them.
 */
package io.gofka.log.tier.owner;
