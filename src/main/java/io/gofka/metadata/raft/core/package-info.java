/**
 * The consensus algorithm: Raft as in Ongaro's dissertation, without I/O, clock or threads.
 *
 * <p>Start with {@link RaftCore}: events go in, {@link RaftEffect}s come out. {@link Roles} has
 * elections and role changes, {@link Leader} replicates and commits, {@link LogReceiver} is the
 * follower's side, {@link Membership} changes the voters one at a time, {@link Reads} answers
 * linearizable reads. {@link RaftMessage} lists what replicas send to each other.
 */
package io.gofka.metadata.raft.core;
