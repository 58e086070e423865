/**
 * Producers and consumers that a node runs for show and for tests. They send made-up orders, and a
 * checker finds out whether the cluster loses or repeats any of them.
 *
 * <p>A node reports them as {@link io.gofka.dashboard.report.DemoClients}.
 *
 * <p>Calls: {@code traffic.producer.add}, {@code set}, {@code start}, {@code stop}, {@code remove},
 * {@code startAll}, {@code stopAll}, and the same with {@code traffic.group}. They work on the page
 * of every node.
 *
 * <p>{@link io.gofka.chaos.traffic.ShopShell} has the further clients that only the command {@code
 * demo} runs, and that are neither checked nor changed by calls.
 */
package io.gofka.chaos.traffic;
