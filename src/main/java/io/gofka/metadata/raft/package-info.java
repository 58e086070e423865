/**
 * The replicated metadata log of the controllers, based on Raft. {@link
 * io.gofka.metadata.raft.ReplicatedLog} is its interface, {@link
 * io.gofka.metadata.raft.core.RaftCore} the algorithm, and {@link
 * io.gofka.metadata.raft.shell.RaftShell} runs it on a node. {@link
 * io.gofka.metadata.raft.formation} decides how a new quorum is formed. {@link
 * io.gofka.metadata.raft.storage} describes the files.
 */
package io.gofka.metadata.raft;
