package io.gofka.client.registry;

import io.gofka.schema.Envelope;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.ParsedSchema;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Values in one language. A payload is what follows the id. Thread-safe, as is what it returns.
 *
 * @param <S> the schema of a value, as its library has it
 */
public interface Format<S, T> {
  SchemaType type();

  S schemaOf(T value);

  /** The full name of the record or message. */
  String name(S schema);

  /** Not called on an event loop. */
  SchemaText text(S schema);

  /** By the value's own schema. */
  byte[] payload(T value);

  /**
   * Makes payloads for a registered schema of those for one's own. Not called on an event loop.
   *
   * @param isOwn whether both are the same
   * @throws IllegalArgumentException when no value can fit; the function, when one doesn't
   */
  UnaryOperator<byte[]> writer(S own, ParsedSchema registered, boolean isOwn);

  /**
   * Reads keys or values. Not called on an event loop.
   *
   * @throws IllegalArgumentException when it can't read what was written with that schema
   */
  Function<Envelope, T> reader(ParsedSchema writer);
}
