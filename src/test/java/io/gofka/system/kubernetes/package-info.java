/**
 * The Helm chart and the kustomize files in {@code k8s/}.
 *
 * <p>{@code ChartTest} and {@code ManifestsTest} read what they render. {@code ChartInstallIT}
 * installs them on a {@link io.gofka.system.kubernetes.ControlPlane}, which is Kubernetes' own. In
 * a {@link io.gofka.system.kubernetes.Kubernetes}, their pods also run, as containers of the real
 * image. No real node is part of that: {@link io.gofka.system.kubernetes.Kubelet} stands in for it.
 */
package io.gofka.system.kubernetes;
