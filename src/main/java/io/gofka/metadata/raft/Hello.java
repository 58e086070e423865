package io.gofka.metadata.raft;

import io.gofka.common.HostPort;

/** Asks the node at an address for its {@link NodeStatus}. */
public record Hello(HostPort address) {}
