package io.gofka.client.value;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Makes Jackson 2 follow {@link MissingPrimitives}. Its own setting for that sees no fields or
 * setters that are left out, and refuses what a class leaves out on purpose.
 */
@SuppressWarnings("serial") // The mapper is never serialized.
final class JsonPrimitiveCheck extends BeanDeserializerModifier {
  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> standard) {
    if (bean.getBeanClass().isPrimitive()) {
      return new Primitive(standard, null);
    }
    if (standard.getClass() != BeanDeserializer.class || bean.isNonStaticInnerClass()) {
      return standard;
    }
    Map<String, BeanPropertyDefinition> primitives = new HashMap<>();
    for (BeanPropertyDefinition field : bean.findProperties()) {
      if (field.getRawPrimaryType().isPrimitive() && !field.hasConstructorParameter()) {
        primitives.put(field.getName(), field);
      }
    }
    boolean delegates =
        ((BeanDeserializer) standard).getValueInstantiator().canCreateUsingDelegate();
    return primitives.isEmpty() || delegates ? standard : new Bean(standard, primitives);
  }

  private static boolean mayBeLeftOut(BeanProperty field) {
    JsonInclude own = field.getAnnotation(JsonInclude.class);
    JsonInclude rule = own == null ? field.getContextAnnotation(JsonInclude.class) : own;
    return (rule != null && rule.value() == JsonInclude.Include.NON_DEFAULT)
        || field.getAnnotation(JsonIgnore.class) != null
        || (field instanceof SettableBeanProperty settable && settable.isIgnorable());
  }

  private static JsonMappingException missing(DeserializationContext context, BeanProperty field) {
    Class<?> type = field.getType().getRawClass();
    return MismatchedInputException.from(
        context.getParser(), type, MissingPrimitives.problem(field.getName(), type));
  }

  /** Refuses {@code null} and a missing argument, and tells the {@link Bean} what it has read. */
  private static final class Primitive extends DelegatingDeserializer {
    /** {@code null} outside a field. */
    private final BeanProperty field;

    Primitive(JsonDeserializer<?> standard, BeanProperty field) {
      super(standard);
      this.field = field;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
      return new Primitive(standard, field);
    }

    @Override
    public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty of)
        throws JsonMappingException {
      JavaType type = context.constructType(handledType());
      JsonDeserializer<?> standard = context.handleSecondaryContextualization(_delegatee, of, type);
      // Jackson describes some boxed types as their primitives.
      boolean isRequired = of != null && of.getType().isPrimitive() && !mayBeLeftOut(of);
      return isRequired ? new Primitive(standard, of) : standard;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      noteIn(context);
      boolean isNull =
          parser.hasToken(JsonToken.VALUE_STRING)
              && MissingPrimitives.isNull(parser.getText(), handledType());
      return isNull ? getNullValue(context) : super.deserialize(parser, context);
    }

    @Override
    public Object deserializeWithType(
        JsonParser parser, DeserializationContext context, TypeDeserializer types)
        throws IOException {
      noteIn(context);
      return super.deserializeWithType(parser, context, types);
    }

    private void noteIn(DeserializationContext context) {
      if (!(field instanceof CreatorProperty)
          && context.getAttribute(Fields.class) instanceof Fields fields) {
        fields.read().add(this);
      }
    }

    @Override
    public Object getNullValue(DeserializationContext context) throws JsonMappingException {
      if (field != null && !MissingPrimitives.areZero()) {
        throw missing(context, field);
      }
      return super.getNullValue(context);
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) throws JsonMappingException {
      return getNullValue(context);
    }
  }

  /** Of the innermost {@link Bean} that is being read. */
  private record Fields(Set<Primitive> read) {}

  /** Checks the primitives that a class gets after its construction. */
  private static final class Bean extends DelegatingDeserializer {
    private final Map<String, BeanPropertyDefinition> primitives;

    Bean(JsonDeserializer<?> standard, Map<String, BeanPropertyDefinition> primitives) {
      super(standard);
      this.primitives = primitives;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
      return new Bean(standard, primitives);
    }

    @Override
    @SuppressWarnings("unchecked") // It returns what the standard deserializer returns.
    public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
      return (JsonDeserializer<Object>) _delegatee.unwrappingDeserializer(names);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      // A scalar is the id of an object, or the argument of a constructor.
      if (MissingPrimitives.areZero()
          || parser.currentToken() == null
          || parser.currentToken().isScalarValue()) {
        return super.deserialize(parser, context);
      }
      Object outer = context.getAttribute(Fields.class);
      var fields = new Fields(new HashSet<>());
      context.setAttribute(Fields.class, fields);
      Object bean = super.deserialize(parser, context);
      context.setAttribute(Fields.class, outer);
      for (var all = ((BeanDeserializerBase) _delegatee).properties(); all.hasNext(); ) {
        SettableBeanProperty field = all.next();
        if (field.getValueDeserializer() instanceof Primitive primitive
            && !fields.read().contains(primitive)
            && primitives.containsKey(field.getName())
            && isUnset(primitives.get(field.getName()).getAccessor(), bean)) {
          throw missing(context, field);
        }
      }
      return bean;
    }

    private static boolean isUnset(AnnotatedMember getter, Object bean) {
      if (getter == null) {
        return true;
      }
      getter.fixAccess(true);
      return MissingPrimitives.isUnset(getter.getValue(bean));
    }
  }
}
