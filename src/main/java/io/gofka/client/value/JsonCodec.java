package io.gofka.client.value;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperBuilder;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.gofka.client.Codec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.util.List;

/** JSON by Jackson 2. A class of its own, because only its users need that library. */
final class JsonCodec<T> implements Codec<T> {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .addModules(modules())
          // The modifier that is added first goes around the others.
          .addModule(
              new SimpleModule("primitives").setDeserializerModifier(new JsonPrimitiveCheck()))
          .addModule(
              new SimpleModule("whole-numbers").setDeserializerModifier(new JsonNumberCheck()))
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
          .build();

  /** Those on the class path, such as the ones for {@code java.time} and Kotlin. */
  private static List<Module> modules() {
    return MapperBuilder.findModules().stream().filter(Codecs::isNoOptimizer).toList();
  }

  private final ObjectReader reader;
  private final ObjectWriter writer;

  JsonCodec(Type type) {
    this(type, MAPPER);
  }

  JsonCodec(Type type, Object mapper) {
    var json = (ObjectMapper) mapper;
    this.reader = json.readerFor(json.constructType(type));
    this.writer = json.writerFor(json.constructType(type));
  }

  @Override
  public byte[] encode(T value) {
    try {
      return writer.writeValueAsBytes(value);
    } catch (JsonProcessingException failure) {
      throw new UncheckedIOException(failure.getMessage(), failure);
    }
  }

  @Override
  public T decode(byte[] bytes) {
    try {
      return reader.readValue(bytes);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure.getMessage(), failure);
    }
  }
}
