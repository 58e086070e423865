package io.gofka.metadata.raft.shell;

/** The connection to a node broke, and a new one was refused: its process has ended. */
public record PeerUnreachable(String nodeId) {}
