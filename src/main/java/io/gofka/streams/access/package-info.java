/**
 * All that an instance needs from outside: the cluster, through {@link
 * io.gofka.streams.access.ClusterAccess}, and {@link io.gofka.streams.access.Threads}. {@link
 * io.gofka.streams.access.ClientAccess} makes them of the client's parts, with the defaults in
 * {@code InstanceSettings}; a simulation has its own.
 */
package io.gofka.streams.access;
