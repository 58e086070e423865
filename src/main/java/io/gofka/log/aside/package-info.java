/**
 * Records that a replica had to give up, and that may be the last copy. They stay in folders next
 * to the partitions' folders: see {@link io.gofka.log.aside.SetAsideFolder}.
 *
 * <p>{@link io.gofka.log.aside.SetAsideRules} decides what is set aside. In a shard, {@code
 * LogTruncations} and {@code ShardSetAside} create the folders, and {@code SetAsideExpiry} deletes
 * them.
 */
package io.gofka.log.aside;
