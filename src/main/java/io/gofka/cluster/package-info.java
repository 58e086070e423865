/**
 * What goes on between nodes.
 *
 * <ul>
 *   <li>{@code rpc}: their gRPC connections, calls and streams.
 *   <li>{@code discovery}: finds other nodes without a list of addresses.
 * </ul>
 */
package io.gofka.cluster;
