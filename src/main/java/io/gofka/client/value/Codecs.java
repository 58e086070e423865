package io.gofka.client.value;

import io.gofka.client.Codec;
import io.gofka.client.CodecContext;
import io.gofka.client.SchemaCodec;
import io.gofka.common.OptionalLibrary;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Function;

/** The codecs that need no library. */
public final class Codecs {
  public static final Codec<String> STRING =
      of(bytes -> new String(bytes, StandardCharsets.UTF_8), Codecs::utf8);

  /** Copies what is sent: programs may use an array again while its record waits in the buffer. */
  public static final Codec<byte[]> BYTES = of(Function.identity(), byte[]::clone);

  public static final Codec<Integer> INT32 =
      of(
          bytes -> exactly(Integer.BYTES, bytes).getInt(),
          number -> ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  public static final Codec<Long> INT64 =
      of(
          bytes -> exactly(Long.BYTES, bytes).getLong(),
          number -> ByteBuffer.allocate(Long.BYTES).putLong(number).array());

  private static final ClassValue<Boolean> USES_CONTEXT =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return overrides(type, "encodeFor", Object.class)
              || overrides(type, "decodeFrom", byte[].class);
        }
      };

  private Codecs() {}

  /** If it doesn't, those who would have to wrap it to give it one can leave that out. */
  public static boolean usesContext(Codec<?> codec) {
    return USES_CONTEXT.get(codec.getClass());
  }

  private static boolean overrides(Class<?> type, String method, Class<?> parameter) {
    try {
      return type.getMethod(method, CodecContext.class, parameter).getDeclaringClass()
          != Codec.class;
    } catch (NoSuchMethodException | LinkageError unknown) {
      return true;
    }
  }

  /** As {@link Codec#map}. */
  public static <T, R> Codec<R> map(Codec<T> base, Function<T, R> decode, Function<R, T> encode) {
    return usesContext(base)
        ? new MappedCodec<>(base, decode, encode)
        : of(bytes -> decode.apply(base.decode(bytes)), item -> base.encode(encode.apply(item)));
  }

  /** A codec of two functions. */
  public static <T> Codec<T> of(Function<byte[], T> decode, Function<T, byte[]> encode) {
    return new Codec<>() {
      @Override
      public byte[] encode(T value) {
        return encode.apply(value);
      }

      @Override
      public T decode(byte[] bytes) {
        return decode.apply(bytes);
      }
    };
  }

  /**
   * JSON by Jackson.
   *
   * @throws IllegalStateException when Jackson isn't on the class path
   */
  public static <T> Codec<T> json(Type type) {
    Objects.requireNonNull(type, "type");
    if (OptionalLibrary.isPresent("com.fasterxml.jackson.databind.ObjectMapper")) {
      return new JsonCodec<>(type);
    }
    if (!OptionalLibrary.isPresent("tools.jackson.databind.ObjectMapper")) {
      throw new IllegalStateException(
          "Codec.json needs Jackson: add com.fasterxml.jackson.core:jackson-databind to the"
              + " dependencies, and com.fasterxml.jackson.datatype:jackson-datatype-jsr310 for"
              + " java.time");
    }
    return new Jackson3Codec<>(type);
  }

  /** Goes by the names of classes, so that no Jackson is loaded but that of the mapper. */
  public static <T> Codec<T> json(Type type, Object mapper) {
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(mapper, "mapper");
    for (Class<?> kind = mapper.getClass(); kind != null; kind = kind.getSuperclass()) {
      if (kind.getName().equals("com.fasterxml.jackson.databind.ObjectMapper")) {
        return new JsonCodec<>(type, mapper);
      }
      if (kind.getName().equals("tools.jackson.databind.ObjectMapper")) {
        return new Jackson3Codec<>(type, mapper);
      }
    }
    throw new IllegalArgumentException(
        "the mapper must be an ObjectMapper of Jackson 2 or 3, not a "
            + mapper.getClass().getName());
  }

  /** These modules of Jackson generate code, and fail for classes of some class loaders. */
  static boolean isNoOptimizer(Object module) {
    String name = module.getClass().getSimpleName();
    return !name.equals("BlackbirdModule") && !name.equals("AfterburnerModule");
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static ByteBuffer exactly(int size, byte[] bytes) {
    if (bytes.length != size) {
      throw new IllegalArgumentException(
          "a number of " + size + " bytes can't be read from " + bytes.length + " bytes");
    }
    return ByteBuffer.wrap(bytes);
  }

  /** Whether a codec is a {@link SchemaCodec}, also behind {@link Codec#map}. */
  public static boolean hasSchema(Codec<?> codec) {
    return codec instanceof MappedCodec<?, ?> mapped
        ? hasSchema(mapped.base())
        : codec instanceof SchemaCodec;
  }
}
