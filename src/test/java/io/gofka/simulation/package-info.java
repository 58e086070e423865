/**
 * Whole quorums and clusters in one thread: virtual time, one source of randomness, a network and
 * disks that do what networks and disks do on their worst days. {@link
 * io.gofka.simulation.RaftSimulation} is one run of one seed of a quorum, that agrees about
 * numbered commands ({@link io.gofka.simulation.NumberedCommands}) or about metadata with brokers
 * around it ({@link io.gofka.simulation.MetadataWorkload}); {@link
 * io.gofka.simulation.ReplicationSimulation} one of a whole cluster with records ({@link
 * io.gofka.simulation.ReplicationWorkload}), and {@link io.gofka.simulation.TransactionSimulation}
 * the same with transactional clients, and in some runs with a {@link
 * io.gofka.simulation.HoldingBackup}. A seed decides everything, so a failing run is repeated by
 * its seed. What runs is the cores, the shards of logs, the shell of Raft, and the verticles of
 * metadata and mirrors, as they are: {@link io.gofka.simulation.SimulatedLoop} and {@link
 * io.gofka.simulation.SimulatedBus} stand in for Vert.x.
 *
 * <p>{@link io.gofka.simulation.AllGroupsSimulation} is such a cluster with a consumer, a streams
 * and a share group, whose clients and invariants are in {@link io.gofka.simulation.group}. {@link
 * io.gofka.simulation.MirrorSimulation} is one that mirrors a {@link
 * io.gofka.simulation.MirrorSource}, checked by {@link io.gofka.simulation.MirrorHistory}. {@link
 * io.gofka.simulation.TierSimulation} is one with a tiered topic in a {@link
 * io.gofka.simulation.SimulatedBucket}, checked by {@link io.gofka.simulation.TierHistory}. In
 * {@link io.gofka.simulation.LastCopySimulation}, brokers lose their files, and {@link
 * io.gofka.simulation.CopyHistory} judges by the disks.
 *
 * <p>{@link io.gofka.simulation.World} is time and randomness, {@link io.gofka.simulation.Network},
 * {@link io.gofka.simulation.SimulatedStorage} and {@link io.gofka.simulation.NodeClock} what a
 * node stands on, {@link io.gofka.simulation.FaultMix} which of their faults a seed has, {@link
 * io.gofka.simulation.Invariants}, {@link io.gofka.simulation.ClientHistory}, {@link
 * io.gofka.simulation.AgreedMetadata}, {@link io.gofka.simulation.MetadataHistory}, {@link
 * io.gofka.simulation.CommittedRecords} and {@link io.gofka.simulation.TransactionHistory} what
 * must hold all the same. {@link io.gofka.simulation.Mutant} shows that a bug would be found.
 *
 * <p>Models replace gRPC between nodes, Kafka's listeners with their handlers, the mirrors'
 * clients, and the files of the metadata log. An exception in a callback fails the seed. {@code
 * FaultSequence} adds orders of faults that random seeds rarely reach. In the long run, the tests
 * named {@code rareSituationsAreReached} try seeds until they have reached the rare situations.
 *
 * <p>In {@code LastCopySimulation}, each broker has one log directory, and a restored backup leaves
 * out the controllers. The other simulations of brokers also cut the power and replace disks, but
 * where their invariants need every committed record, the last copy survives. In {@code
 * DamageSimulationTest}, segments, indexes and snapshots rot, killed brokers lose sectors of their
 * logs' ends, and disks stall.
 *
 * <p>{@code MutationTest} tries consecutive seeds, usually up to 500, beginning with the seed that
 * last found the mutant. That seed must pass without the mutant.
 */
package io.gofka.simulation;
