/**
 * The codecs for a schema registry. {@code RegistryCodec} has what they share: subjects, the wire
 * format, and waiting without blocking. A {@code Format} has what depends on the language, and
 * alone knows its library. {@code Schemas} finds ids and schemas, over HTTP or in memory.
 */
package io.gofka.client.registry;
