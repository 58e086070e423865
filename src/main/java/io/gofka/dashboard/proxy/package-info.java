/**
 * Producing in the form of Confluent's REST Proxy v2, with the embedded formats json and binary.
 * {@code ProxyBody} reads a request. {@code ProxyProducer} checks all of it, and {@code
 * ProxySending} reads it again and sends its records in parts, as the caller. The routes are in
 * {@code web.RestProxyRoutes}.
 *
 * <p>Unlike Confluent's proxy, it keeps the spaces and digits of JSON, unless a setting gives keys
 * the form of {@code ConfluentJson}. It creates no topics, and refuses a content type that names no
 * format of Kafka.
 */
package io.gofka.dashboard.proxy;
