package io.gofka.dashboard.cluster;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.VertxModule;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps the records of reports to JSON and back. An empty {@code Optional} is left out. A field that
 * is unknown is ignored; one that is missing is empty, 0 or false. A record has no empty value, so
 * a field that is one must be an {@code Optional}.
 *
 * <p>This class loads Jackson's databind, so nothing may use it before the dashboard is loaded.
 */
public final class RecordJson {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .addModule(new VertxModule())
          .addModule(
              new SimpleModule()
                  .addSerializer(Optional.class, new OptionalWriter())
                  .addDeserializer(Optional.class, new OptionalReader(null)))
          .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
          .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY))
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .withConfigOverride(
              Optional.class,
              optional ->
                  optional.setIncludeAsProperty(
                      JsonInclude.Value.construct(Include.NON_EMPTY, Include.ALWAYS)))
          .build();

  static {
    // Jackson loads most of its classes with the first record; the thread that loads this class is
    // not an event loop.
    read(of(new WarmUp(0, Map.of("", List.of("")), Optional.of(0.0))), WarmUp.class);
  }

  private record WarmUp(long number, Map<String, List<String>> lists, Optional<Double> figure) {}

  private RecordJson() {}

  /** A record or a map of records as a report has it, for views that show it as it is. */
  public static JsonObject of(Object value) {
    return MAPPER.convertValue(value, JsonObject.class);
  }

  /** The same for a list of records. */
  public static JsonArray list(List<?> values) {
    return MAPPER.convertValue(values, JsonArray.class);
  }

  public static <T> T read(JsonObject json, Class<T> type) {
    return MAPPER.convertValue(json, type);
  }

  /** The type in JSON Schema of a field of this Java type. */
  public static String schemaType(Type type) {
    JavaType field = type(type);
    Class<?> value =
        (field.hasRawClass(Optional.class) ? field.containedType(0) : field).getRawClass();
    return switch (value.getSimpleName()) {
      case "String" -> "string";
      case "int", "long", "Integer", "Long" -> "integer";
      case "double", "Double" -> "number";
      case "boolean", "Boolean" -> "boolean";
      case "List", "JsonArray" -> "array";
      default -> value.isEnum() ? "string" : "object";
    };
  }

  static JavaType type(Type type) {
    return MAPPER.constructType(type);
  }

  /** As maps, lists, strings, numbers and booleans. */
  static Object write(Object value) {
    return MAPPER.convertValue(value, Object.class);
  }

  /**
   * @throws IllegalArgumentException when the JSON has another shape
   */
  static Object read(Object json, JavaType type) {
    return MAPPER.convertValue(json, type);
  }

  private static final class OptionalWriter extends JsonSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      provider.defaultSerializeValue(((Optional<?>) value).orElseThrow(), out);
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Object value) {
      return ((Optional<?>) value).isEmpty();
    }
  }

  private static final class OptionalReader extends JsonDeserializer<Optional<?>>
      implements ContextualDeserializer {
    private final JsonDeserializer<?> content;

    OptionalReader(JsonDeserializer<?> content) {
      this.content = content;
    }

    @Override
    public OptionalReader createContextual(DeserializationContext context, BeanProperty field)
        throws JsonMappingException {
      return new OptionalReader(
          context.findContextualValueDeserializer(field.getType().containedType(0), field));
    }

    @Override
    public Optional<?> deserialize(JsonParser in, DeserializationContext context)
        throws IOException {
      return Optional.ofNullable(content.deserialize(in, context));
    }

    @Override
    public Optional<?> getNullValue(DeserializationContext context) {
      return Optional.empty();
    }
  }
}
