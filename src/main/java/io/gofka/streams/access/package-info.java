/**
 * All that an instance needs from outside: the cluster, through {@link
 * io.gofka.streams.access.ClusterAccess}, and {@link io.gofka.streams.access.Threads}. Here they
 * are made of the client's parts; a simulation has its own.
 */
package io.gofka.streams.access;
