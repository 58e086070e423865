package io.gofka.schema.language;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Reads data as a language's own library writes it: without a schema id and message indexes.
 * Nothing in such data names its schema, so the reader is strict.
 *
 * @param message the full name of the Protobuf message, or of the chosen Avro type
 * @param toJson throws an {@link IllegalArgumentException} that names the field that doesn't fit
 */
public record BareReader(Optional<String> message, UnaryOperator<byte[]> toJson) {}
