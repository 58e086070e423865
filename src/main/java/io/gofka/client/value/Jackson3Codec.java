package io.gofka.client.value;

import io.gofka.client.Codec;
import java.lang.reflect.Type;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** JSON by Jackson 3. Loaded only for a user's mapper, or where Jackson 2 is missing. */
final class Jackson3Codec<T> implements Codec<T> {
  /** Writes what {@link JsonCodec} writes: a key must keep its partition, whichever is used. */
  private static final class Default {
    static final ObjectMapper MAPPER =
        JsonMapper.builderWithJackson2Defaults()
            .addModules(MapperBuilder.findModules().stream().filter(Codecs::isNoOptimizer).toList())
            .addModule(
                new SimpleModule("primitives")
                    .setDeserializerModifier(new Jackson3PrimitiveCheck()))
            .addModule(Jackson3NumberCheck.module())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
            .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DateTimeFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .build();
  }

  private final ObjectReader reader;
  private final ObjectWriter writer;

  Jackson3Codec(Type type) {
    this(type, Default.MAPPER);
  }

  Jackson3Codec(Type type, Object mapper) {
    var json = (ObjectMapper) mapper;
    this.reader = json.readerFor(json.constructType(type));
    this.writer = json.writerFor(json.constructType(type));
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
