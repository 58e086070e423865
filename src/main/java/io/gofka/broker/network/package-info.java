/**
 * Connections of Kafka clients.
 *
 * <p>Start with {@link KafkaServerVerticle} and {@link ClientConnection}: frames are cut from the
 * stream by {@link FrameDecoder}, handled in order and answered in order. {@link ConnectionGate}
 * limits how many connections there are, {@link RequestMemory} how much memory their requests take,
 * and {@link io.gofka.platform.quota.RequestQuota} may mute a connection after a request. {@link
 * RecordTransfer} is how fetched records get to the socket. On a listener with TLS, {@link
 * TlsHandshakes} comes first, and {@link TlsEngines} chooses BoringSSL or the JDK.
 */
package io.gofka.broker.network;
