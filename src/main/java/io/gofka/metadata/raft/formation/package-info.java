/**
 * Which new controllers form the quorum, and which ones join a cluster. {@link
 * io.gofka.metadata.raft.formation.QuorumFormation} decides that for controllers that are all
 * configured with the same peers; {@link io.gofka.metadata.raft.formation.DiscoveredFormation} for
 * controllers that only know how many they are, and find each other. Both only decide; {@link
 * io.gofka.metadata.raft.formation.FormationEffect} lists what they want done.
 */
package io.gofka.metadata.raft.formation;
