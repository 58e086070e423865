/**
 * Decides what a mirror changes in this cluster, apart from records.
 *
 * <p>{@link io.gofka.mirror.plan.MirrorPlan} compares a {@code SourceView} with a {@code LocalView}
 * and lists the {@code Step}s that remove the difference. It keeps nothing between two comparisons.
 * {@code TopicUpdates} turns the steps for topics into commands for the controller. {@code
 * MirroredSettings} decides which settings a topic gets, and {@code MirrorSelection} which topics
 * and groups are copied. {@link io.gofka.mirror.plan.PlannedPromotion} tells what a promotion
 * without loss still waits for. {@link io.gofka.mirror.plan.SourceReader}, the only class here with
 * I/O, reads the source's view through Gofka's client.
 */
package io.gofka.mirror.plan;
