/**
 * A model test of what operators do, with real nodes and a real bucket.
 *
 * <p>{@code ScenarioGenerator} makes a {@code Scenario}, a list of {@code Step}s, from a seed, and
 * {@code Disasters} adds disk faults, recoveries and restores. {@code ScenarioRun} carries the
 * steps out on a {@code Deployment}, through the classes named {@code …Steps}. These tell {@code
 * TopicModel} and {@code PartitionModel} what the cluster has acknowledged. The models know only
 * the docs, and judge what Kafka's consumer reads in {@code TopicCheck}. {@code Shrinker} shortens
 * a scenario that fails.
 *
 * <p>Retention and compaction run in the background. So a record that they may have removed stays
 * optional for ever, and the machine's speed changes only how much a run tries.
 */
package io.gofka.system.operators;
