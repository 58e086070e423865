/**
 * A restore. {@link io.gofka.backup.restore.RestorePlanner} chooses the point and refuses what
 * can't be done, without any change. {@link io.gofka.backup.restore.Restore} then takes these
 * steps:
 *
 * <ol>
 *   <li>It creates a mirror without a source. The mirror's name follows from the command's choice
 *       of topics, and the mirror stores the point's name. So a repeated command continues.
 *   <li>It creates the topics, without retention. Like all mirrored topics, they refuse producers.
 *   <li>{@code LogWriter} sends the batches. Each write names the log's end, so none happens twice.
 *   <li>It commits the groups' offsets, and sets the start offsets of share groups.
 *   <li>It sets the retention and promotes the topics, which aborts open transactions and syncs.
 *   <li>It removes the mirror.
 * </ol>
 *
 * <p>A topic or a group that the cluster refuses for good is named, and the restore goes on.
 */
package io.gofka.backup.restore;
