package io.gofka.client.value;

import io.gofka.client.Codec;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;

/** JSON by a user's mapper of Jackson 3. Loaded only when there is one. */
final class Jackson3Codec<T> implements Codec<T> {
  private final ObjectReader reader;
  private final ObjectWriter writer;

  Jackson3Codec(Class<T> type, Object mapper) {
    this.reader = ((ObjectMapper) mapper).readerFor(type);
    this.writer = ((ObjectMapper) mapper).writerFor(type);
  }

  @Override
  public byte[] encode(T value) {
    return writer.writeValueAsBytes(value);
  }

  @Override
  public T decode(byte[] bytes) {
    return reader.readValue(bytes);
  }
}
