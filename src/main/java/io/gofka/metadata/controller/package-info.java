/**
 * The controller: executes commands, proposes their records to the quorum, and replies.
 *
 * <p>Start with {@link ControllerVerticle}; {@link MetadataStateMachine} holds the committed image
 * and the one that includes proposed records. {@link BrokerLiveness} decides which brokers are
 * alive, {@link LeaderReturns} when one that is back leads again, and {@link StopPermits} which
 * nodes may stop. When a disk stalls, {@link DiskFencing} decides whether its broker is fenced, and
 * {@link DiskHandover} whether the active controller hands over. {@link FormingCluster} lets new
 * topics wait for the brokers of a new cluster.
 */
package io.gofka.metadata.controller;
