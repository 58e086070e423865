/**
 * A model test of what operators do, with real nodes and a real bucket.
 *
 * <p>{@code ScenarioGenerator} makes a {@code Scenario}, a list of {@code Step}s, from a seed, and
 * {@code Disasters} adds disk faults, recoveries and restores. {@code BackupPlaces} adds the rounds
 * of a backup. {@code ScenarioRun} carries the steps out on a {@code Deployment}, through the
 * classes named {@code …Steps}. These tell {@code TopicModel} and {@code PartitionModel} what the
 * cluster has acknowledged. The models know only the docs, and judge what Kafka's consumer reads in
 * {@code TopicCheck}. {@code Shrinker} shortens a scenario that fails.
 *
 * <p>Retention and compaction run in the background. So a record that they may have removed stays
 * optional for ever, and the machine's speed changes only how much a run tries.
 *
 * <h2>Steps</h2>
 *
 * <p>The steps write records, change any topic setting, delete records and topics, move replicas,
 * restart nodes, lose objects, restore, mirror and promote, and start a copy of the cluster. Some
 * restore a cold copy. Others recover the metadata from an old export, and repeat the later
 * changes. The consumer reads with both isolation levels.
 *
 * <p>{@code -Dgofka.jar=FILE} starts the nodes from another jar. With an earlier release, the test
 * skips the steps that need a newer feature.
 *
 * <h2>Disk faults</h2>
 *
 * <p>A fault can follow any step, while the other nodes are running, down, lagging, or electing
 * leaders. A node loses its disk, its log directory or a topic's folders, or these go back to a
 * snapshot. Or two nodes swap their log directories, or their folders of a topic.
 *
 * <p>If an in-sync replica is whole, and the cluster can tell which, the partition must then serve
 * all records. Otherwise it must serve all uploaded records, and serve or set aside each record
 * that is left on any disk. It may wait only until all nodes run. A topic that has lost records is
 * created again. Transactions stay open during a fault, but only the simulations have writes in
 * flight.
 */
package io.gofka.system.operators;
