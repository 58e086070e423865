/**
 * {@code gofka kubernetes}: what the Helm chart runs in its init containers and hooks. The image
 * has no {@code kubectl}, so {@link io.gofka.cli.kubernetes.ApiServer} makes the few requests.
 *
 * <p>{@link io.gofka.cli.kubernetes.PodPreparation} runs before a node starts. {@link
 * io.gofka.cli.kubernetes.CountChange} runs before and after Helm changes the brokers' StatefulSet.
 */
package io.gofka.cli.kubernetes;
