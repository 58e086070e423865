/**
 * The Kafka wire protocol: primitive types, messages and API keys.
 *
 * <p>The messages ({@code io.gofka.protocol.message}) and {@code ApiKey} are generated at build
 * time from the JSON schemas in Kafka's jars and in {@code src/main/resources/schemas}, by {@code
 * codegen}, which is not part of the product. Each class has all versions of a message; reading and
 * writing never copies {@code records} or large {@code bytes}.
 *
 * <p>Input is not trusted: every length and count is compared with the remaining bytes before
 * memory is allocated, and every mistake in the input becomes a {@link
 * io.gofka.protocol.WireException}. Sources: the protocol guide, KIP-482 (flexible versions and
 * tagged fields).
 *
 * <p>{@code record} has the record batches inside the messages.
 */
package io.gofka.protocol;
