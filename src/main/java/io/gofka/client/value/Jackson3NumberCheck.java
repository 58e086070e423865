package io.gofka.client.value;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.ext.jdk8.OptionalIntDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalLongDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;

/** {@link JsonNumberCheck} for Jackson 3, which shares no types with Jackson 2. */
@SuppressWarnings("serial") // The mapper is never serialized.
final class Jackson3NumberCheck extends ValueDeserializerModifier {
  /** Jackson 3 shows its deserializers of optional numbers to no modifier. */
  static SimpleModule module() {
    return new SimpleModule("whole-numbers")
        .setDeserializerModifier(new Jackson3NumberCheck())
        .addDeserializer(OptionalInt.class, typed(new OptionalIntDeserializer(), OptionalInt.class))
        .addDeserializer(
            OptionalLong.class, typed(new OptionalLongDeserializer(), OptionalLong.class));
  }

  @SuppressWarnings("unchecked") // The check returns what the standard deserializer returns.
  private static <T> ValueDeserializer<T> typed(ValueDeserializer<T> standard, Class<T> type) {
    return (ValueDeserializer<T>) checked(standard, type);
  }

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> standard) {
    return checked(standard, bean.getBeanClass());
  }

  @Override
  public ValueDeserializer<?> modifyArrayDeserializer(
      DeserializationConfig config,
      ArrayType type,
      BeanDescription.Supplier bean,
      ValueDeserializer<?> standard) {
    return checked(standard, type.getRawClass());
  }

  @Override
  public KeyDeserializer modifyKeyDeserializer(
      DeserializationConfig config, JavaType type, KeyDeserializer standard) {
    if (!WholeNumbers.wrapsAround(type.getRawClass())) {
      return standard;
    }
    return new KeyDeserializer() {
      @Override
      public Object deserializeKey(String key, DeserializationContext context) {
        check(context.getParser(), key, type.getRawClass());
        return standard.deserializeKey(key, context);
      }
    };
  }

  private static ValueDeserializer<?> checked(ValueDeserializer<?> standard, Class<?> type) {
    return WholeNumbers.isWhole(type) ? new CheckingDeserializer(standard, type) : standard;
  }

  private static void check(JsonParser parser, String text, Class<?> type) {
    Optional<String> problem = WholeNumbers.problem(text, type);
    if (problem.isPresent()) {
      throw InvalidFormatException.from(parser, problem.get(), text, type);
    }
  }

  private static final class CheckingDeserializer extends DelegatingDeserializer {
    private final Class<?> type;

    CheckingDeserializer(ValueDeserializer<?> standard, Class<?> type) {
      super(standard);
      this.type = type;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
      return new CheckingDeserializer(standard, type);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
      return super.deserialize(checking(parser), context);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context, Object merged) {
      return super.deserialize(checking(parser), context, merged);
    }

    @Override
    public Object deserializeWithType(
        JsonParser parser, DeserializationContext context, TypeDeserializer types) {
      return super.deserializeWithType(checking(parser), context, types);
    }

    private JsonParser checking(JsonParser parser) {
      if (WholeNumbers.wrapsAround(type) && parser.currentToken().isScalarValue()) {
        check(parser, parser.getString(), type);
      }
      return parser.hasToken(JsonToken.VALUE_NUMBER_INT)
          ? parser
          : new CheckingParser(parser, type).checkToken();
    }
  }

  /** Checks each number with a point or an exponent, also the elements of an array. */
  private static final class CheckingParser extends JsonParserDelegate {
    private final Class<?> type;

    CheckingParser(JsonParser parser, Class<?> type) {
      super(parser);
      this.type = type;
    }

    JsonParser checkToken() {
      if (hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
        check(this, getString(), type);
      }
      return this;
    }

    @Override
    public JsonToken nextToken() {
      super.nextToken();
      return checkToken().currentToken();
    }

    /** Jackson goes through a double, which has fewer digits than a long. */
    @Override
    public long getValueAsLong() {
      return hasToken(JsonToken.VALUE_NUMBER_FLOAT)
          ? getDecimalValue().longValue()
          : super.getValueAsLong();
    }
  }
}
