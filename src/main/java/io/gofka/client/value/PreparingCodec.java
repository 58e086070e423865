package io.gofka.client.value;

import io.gofka.client.Codec;
import java.util.concurrent.CompletableFuture;

/** A codec that may have to fetch something before it can decode. */
public interface PreparingCodec<T> extends Codec<T> {
  /**
   * Does not block. Afterwards, decoding these bytes ends at once, with a value or a failure.
   *
   * @param header the value of the record's {@link SchemaIdHeader}, or null
   */
  CompletableFuture<?> prepare(byte[] bytes, byte[] header);
}
