/**
 * Types that all packages share: {@link TopicPartition}, {@link ErrorCode}, {@link ApiException},
 * {@link HostPort}, {@link Principal}, {@link Clock}. {@code tls} reads keys and certificates, for
 * nodes and clients. {@code kerberos} has what both share of GSSAPI. {@code http} reaches identity
 * providers. {@code internals} adapts the internals of Vert.x and Netty. Imports no other package
 * of Gofka.
 */
package io.gofka.common;
