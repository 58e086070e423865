package io.gofka.client.value;

import io.gofka.client.Codec;
import io.gofka.client.CodecContext;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** {@link Codec#map} of a codec that uses its context. */
record MappedCodec<T, R>(Codec<T> base, Function<T, R> fromBase, Function<R, T> toBase)
    implements PreparingCodec<R> {
  @Override
  public byte[] encode(R value) {
    return base.encode(toBase.apply(value));
  }

  @Override
  public R decode(byte[] bytes) {
    return fromBase.apply(base.decode(bytes));
  }

  @Override
  public byte[] encodeFor(CodecContext context, R value) {
    return base.encodeFor(context, toBase.apply(value));
  }

  @Override
  public R decodeFrom(CodecContext context, byte[] bytes) {
    return fromBase.apply(base.decodeFrom(context, bytes));
  }

  @Override
  public CompletableFuture<?> prepare(byte[] bytes, byte[] header) {
    return base instanceof PreparingCodec<T> preparing
        ? preparing.prepare(bytes, header)
        : CodecWaits.NONE;
  }
}
