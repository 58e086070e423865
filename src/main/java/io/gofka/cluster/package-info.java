/**
 * What goes on between nodes.
 *
 * <ul>
 *   <li>{@code rpc}: their gRPC connections, calls and streams.
 *   <li>{@code discovery}: finds other nodes without a list of addresses.
 *   <li>{@code internals}: adapters for the libraries' internals that both need.
 * </ul>
 */
package io.gofka.cluster;
