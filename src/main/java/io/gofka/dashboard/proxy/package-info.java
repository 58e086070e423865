/**
 * Producing in the form of Confluent's REST Proxy v2, with the embedded formats json and binary.
 * {@code ProxyBody} reads a request, and {@code ProxyProducer} sends its records as the caller. The
 * routes are in {@code web.RestProxyRoutes}.
 *
 * <p>Unlike Confluent's proxy, it keeps the spaces and digits of JSON, creates no topics, and
 * refuses a content type that names no format of Kafka.
 */
package io.gofka.dashboard.proxy;
