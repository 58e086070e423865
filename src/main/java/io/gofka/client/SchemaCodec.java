package io.gofka.client;

/**
 * A codec in the wire format of a {@link SchemaRegistry}: a zero byte, the id of the schema, and
 * the data. By default, it registers its schema under {@code TOPIC-key} or {@code TOPIC-value}.
 * Each method that returns one leaves this one as it is.
 *
 * <p>It blocks no event loop: the client fetches ids and schemas before they are needed. A registry
 * that is away or refuses the login makes it {@link GofkaException.Unavailable}; an unknown id or
 * an incompatible schema is {@link GofkaException.BadData}.
 *
 * <p>It reads ids in headers too. It writes the id as a prefix, and removes such a header from a
 * record that it encodes. A send waits in the buffer until the id is known, and later sends to its
 * topic wait behind it.
 */
public interface SchemaCodec<T> extends Codec<T> {
  /** What a subject is named after. */
  enum Subjects {
    /** {@code orders-value} */
    TOPIC,
    /** {@code shop.Order} */
    RECORD,
    /** {@code orders-shop.Order} */
    TOPIC_AND_RECORD
  }

  SchemaCodec<T> subjects(Subjects naming);

  /** Its schema has to be a version of the subject already. */
  SchemaCodec<T> withoutRegistering();

  /**
   * Registers nothing, and writes with the version that is the latest when it first asks.
   *
   * <p>With Avro, fields that only that version has get their defaults, and fields that only your
   * record has are left out. The client logs a warning that names these fields.
   */
  SchemaCodec<T> useLatest();
}
