/**
 * Types that all packages share: {@link TopicPartition}, {@link ErrorCode}, {@link ApiException},
 * {@link HostPort}, {@link Principal}, {@link Clock}. {@code tls} reads keys and certificates, for
 * nodes and clients. Imports no other package of Gofka.
 */
package io.gofka.common;
