/**
 * {@code gofka kubernetes}: what the Helm chart runs in its init containers and hooks. The image
 * has no {@code kubectl}, so {@link io.gofka.cli.kubernetes.ApiServer} makes the few requests.
 *
 * <p>{@link io.gofka.cli.kubernetes.PodPreparation} runs before a node starts. {@link
 * io.gofka.cli.kubernetes.CountChange} runs before and after Helm changes the brokers' StatefulSet.
 *
 * <p>A removed broker registers again if it restarts before its pod goes. Without a cordon, it can
 * then get replicas. So the chart's guard refuses the lower count while more pods are ready than
 * that count, and the next upgrade removes the broker again. The templates read nothing from the
 * cluster and have no random values, so that Argo CD can render them.
 */
package io.gofka.cli.kubernetes;
