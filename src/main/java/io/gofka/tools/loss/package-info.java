/**
 * Says what a change will delete, before it is made. The command line, the dashboard and cluster
 * files all ask {@link io.gofka.tools.loss.LossCheck}, which uses only requests that Apache Kafka
 * has, too.
 *
 * <p>{@code ValueChanges} reads each topic's values before and after the change. {@link
 * io.gofka.common.TopicRisks} compares them, {@link io.gofka.tools.loss.Excesses} counts the
 * records beyond the new limits, and {@link io.gofka.tools.loss.Loss} puts that into a sentence.
 * {@link io.gofka.tools.loss.ProtectedTopics} predicts which topics the cluster won't delete, and
 * {@link io.gofka.tools.loss.ProtectionChange} protects single topics.
 */
package io.gofka.tools.loss;
