/**
 * Adapters for what Vert.x and Netty offer only in their internals, which any release may change.
 * The adapters show only public types. {@code docs/architecture.md} lists the gain and the test of
 * each workaround.
 *
 * <p>The client's jar has this package. Adapters that only connections between nodes need are in
 * {@code cluster.internals}.
 */
package io.gofka.common.internals;
