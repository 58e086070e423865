package io.gofka.client.value;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.util.NameTransformer;

/** {@link JsonPrimitiveCheck} for Jackson 3, which shares only its annotations with Jackson 2. */
@SuppressWarnings("serial") // The mapper is never serialized.
final class Jackson3PrimitiveCheck extends ValueDeserializerModifier {
  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> standard) {
    if (bean.getBeanClass().isPrimitive()) {
      return new Primitive(standard, null);
    }
    if (standard.getClass() != BeanDeserializer.class || bean.get().isNonStaticInnerClass()) {
      return standard;
    }
    Map<String, BeanPropertyDefinition> primitives = new HashMap<>();
    for (BeanPropertyDefinition field : bean.get().findProperties()) {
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

  private static DatabindException missing(DeserializationContext context, BeanProperty field) {
    Class<?> type = field.getType().getRawClass();
    return MismatchedInputException.from(
        context.getParser(), type, MissingPrimitives.problem(field.getName(), type));
  }

  /** Refuses {@code null} and a missing argument, and tells the {@link Bean} what it has read. */
  private static final class Primitive extends DelegatingDeserializer {
    /** {@code null} outside a field. */
    private final BeanProperty field;

    Primitive(ValueDeserializer<?> standard, BeanProperty field) {
      super(standard);
      this.field = field;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
      return new Primitive(standard, field);
    }

    @Override
    public ValueDeserializer<?> createContextual(DeserializationContext context, BeanProperty of) {
      JavaType type = context.constructType(handledType());
      ValueDeserializer<?> standard =
          context.handleSecondaryContextualization(_delegatee, of, type);
      // Jackson describes some boxed types as their primitives.
      boolean isRequired = of != null && of.getType().isPrimitive() && !mayBeLeftOut(of);
      return isRequired ? new Primitive(standard, of) : standard;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
      noteIn(context);
      boolean isNull =
          parser.hasToken(JsonToken.VALUE_STRING)
              && MissingPrimitives.isNull(parser.getString(), handledType());
      return isNull ? getNullValue(context) : super.deserialize(parser, context);
    }

    @Override
    public Object deserializeWithType(
        JsonParser parser, DeserializationContext context, TypeDeserializer types) {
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
    public Object getNullValue(DeserializationContext context) {
      if (field != null && !MissingPrimitives.areZero()) {
        throw missing(context, field);
      }
      return super.getNullValue(context);
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) {
      return getNullValue(context);
    }
  }

  /** Of the innermost {@link Bean} that is being read. */
  private record Fields(Set<Primitive> read) {}

  /** Checks the primitives that a class gets after its construction. */
  private static final class Bean extends DelegatingDeserializer {
    private final Map<String, BeanPropertyDefinition> primitives;

    Bean(ValueDeserializer<?> standard, Map<String, BeanPropertyDefinition> primitives) {
      super(standard);
      this.primitives = primitives;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
      return new Bean(standard, primitives);
    }

    @Override
    @SuppressWarnings("unchecked") // It returns what the standard deserializer returns.
    public ValueDeserializer<Object> unwrappingDeserializer(
        DeserializationContext context, NameTransformer names) {
      return (ValueDeserializer<Object>) _delegatee.unwrappingDeserializer(context, names);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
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
