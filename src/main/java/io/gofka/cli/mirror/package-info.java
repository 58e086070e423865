/**
 * {@code gofka mirror}. {@link SourceOptions} connects to the source cluster, and {@link
 * MirrorReport} prints what the brokers say about a mirror.
 */
package io.gofka.cli.mirror;
