package io.gofka.metadata.raft.formation;

import io.gofka.common.HostPort;

/** Sends a request to the controller with this node id, at this address. */
public record PromiseCall(HostPort address, String nodeId, PromiseRequest request) {}
