/**
 * Runs the consensus algorithm on a node: event loop, timers, disk, and the forming of a new
 * quorum.
 *
 * <p>Start with {@link RaftShell}, which carries out what {@link
 * io.gofka.metadata.raft.core.RaftCore} decides, on the disk through {@link GroupCommitShell}.
 * {@link FormationVerticle} runs what {@link io.gofka.metadata.raft.formation} decides for a
 * controller with an empty directory: form a quorum with others, or join one.
 */
package io.gofka.metadata.raft.shell;
