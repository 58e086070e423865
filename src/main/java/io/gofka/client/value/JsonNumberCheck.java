package io.gofka.client.value;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.ReferenceType;
import java.io.IOException;
import java.util.Optional;

/**
 * Makes Jackson 2 follow {@link WholeNumbers}. By itself, Jackson reads 12.99 as 12, and its
 * setting against that also refuses 12.0.
 */
@SuppressWarnings("serial") // The mapper is never serialized.
final class JsonNumberCheck extends BeanDeserializerModifier {
  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> standard) {
    return checked(standard, bean.getBeanClass());
  }

  @Override
  public JsonDeserializer<?> modifyArrayDeserializer(
      DeserializationConfig config,
      ArrayType type,
      BeanDescription bean,
      JsonDeserializer<?> standard) {
    return checked(standard, type.getRawClass());
  }

  @Override
  public JsonDeserializer<?> modifyReferenceDeserializer(
      DeserializationConfig config,
      ReferenceType type,
      BeanDescription bean,
      JsonDeserializer<?> standard) {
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
      public Object deserializeKey(String key, DeserializationContext context) throws IOException {
        check(context.getParser(), key, type.getRawClass());
        return standard.deserializeKey(key, context);
      }
    };
  }

  private static JsonDeserializer<?> checked(JsonDeserializer<?> standard, Class<?> type) {
    return WholeNumbers.isWhole(type) ? new CheckingDeserializer(standard, type) : standard;
  }

  private static void check(JsonParser parser, String text, Class<?> type) throws IOException {
    Optional<String> problem = WholeNumbers.problem(text, type);
    if (problem.isPresent()) {
      throw InvalidFormatException.from(parser, problem.get(), text, type);
    }
  }

  private static final class CheckingDeserializer extends DelegatingDeserializer {
    private final Class<?> type;

    CheckingDeserializer(JsonDeserializer<?> standard, Class<?> type) {
      super(standard);
      this.type = type;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
      return new CheckingDeserializer(standard, type);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return super.deserialize(checking(parser), context);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context, Object merged)
        throws IOException {
      return super.deserialize(checking(parser), context, merged);
    }

    @Override
    public Object deserializeWithType(
        JsonParser parser, DeserializationContext context, TypeDeserializer types)
        throws IOException {
      return super.deserializeWithType(checking(parser), context, types);
    }

    private JsonParser checking(JsonParser parser) throws IOException {
      if (WholeNumbers.wrapsAround(type) && parser.currentToken().isScalarValue()) {
        check(parser, parser.getText(), type);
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

    JsonParser checkToken() throws IOException {
      if (hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
        check(this, getText(), type);
      }
      return this;
    }

    @Override
    public JsonToken nextToken() throws IOException {
      super.nextToken();
      return checkToken().currentToken();
    }

    /** Jackson goes through a double, which has fewer digits than a long. */
    @Override
    public long getValueAsLong() throws IOException {
      return hasToken(JsonToken.VALUE_NUMBER_FLOAT)
          ? getDecimalValue().longValue()
          : super.getValueAsLong();
    }
  }
}
