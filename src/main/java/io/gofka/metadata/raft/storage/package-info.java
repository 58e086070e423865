/**
 * The files of a controller, below {@code metadata/} in its data directory. Numbers are big endian.
 *
 * <ul>
 *   <li>{@code <index>.entries}, 20 digits, named after the first entry in it: the eight bytes
 *       {@code GOFKARL2} (the digit is the version of the format), then the entries ({@link
 *       io.gofka.metadata.raft.storage.EntryFormat}).
 *   <li>{@code flushed}: the last index known to be on disk ({@link
 *       io.gofka.metadata.raft.storage.FlushMark}).
 *   <li>{@code vote}: term int64, whether there is a vote int8, and the replica voted for: name,
 *       directory id.
 *   <li>{@code <index>.snapshot}, named after the last entry in it: index int64, term int64, the
 *       voters (length int32, then the format of {@link io.gofka.metadata.raft.VoterSet}), then the
 *       state up to the end of the file.
 *   <li>{@code identity}: directory id, cluster id, standing int8 (0 new, 1 formed, 2 joined); if
 *       formed, the first voters (length int32, then as above); the directories that took part in
 *       forming the quorum: count int32, then names and ids; after a recovery, its text ({@link
 *       io.gofka.metadata.raft.Recovery}).
 *   <li>{@code promise}, only of a controller without a list of the others: what it has promised
 *       while the quorum was formed ({@link io.gofka.metadata.raft.formation.AcceptorState}): the
 *       promised ballot and the one of the accepted voters, each as number int64 and proposer; the
 *       length of the voters int32 (0 for none), and the voters as above.
 * </ul>
 *
 * <p>A broker without the log has the file {@code copy} ({@link
 * io.gofka.metadata.recovery.MetadataExport}). A node whose quorum was replaced has the file {@code
 * replaced}, with the message that refuses its start. A directory that replaces a damaged directory
 * has the file {@code vote-renewal} until it has a vote.
 *
 * <p>The last four of the list are replaced atomically and begin with eight bytes for their kind
 * and version, a CRC-32C and a length ({@link io.gofka.metadata.raft.storage.SealedFile}). Names
 * are a length int32 and UTF-8, ids two int64. A file {@code *.tmp} is the rest of an interrupted
 * write and is ignored.
 */
package io.gofka.metadata.raft.storage;
