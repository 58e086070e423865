package io.gofka.client;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;

/**
 * A generic type for {@link Codec#json(JsonType)}, such as {@code new JsonType<List<Order>>() {}}.
 */
public abstract class JsonType<T> {
  private final Type type;

  /**
   * @throws IllegalArgumentException when the type is missing or has a type variable
   */
  protected JsonType() {
    Type declared = getClass().getGenericSuperclass();
    if (!(declared instanceof ParameterizedType own)
        || !own.getRawType().equals(JsonType.class)
        || hasVariable(own)) {
      throw new IllegalArgumentException(
          declared.getTypeName()
              + " doesn't tell the type at run time: name each class, as in new JsonType<List<Order>>() {}");
    }
    this.type = own.getActualTypeArguments()[0];
  }

  private static boolean hasVariable(Type type) {
    if (type instanceof ParameterizedType generic) {
      return Arrays.stream(generic.getActualTypeArguments()).anyMatch(JsonType::hasVariable);
    }
    if (type instanceof WildcardType wildcard) {
      return hasVariable(wildcard.getUpperBounds()[0]);
    }
    return type instanceof GenericArrayType array
        ? hasVariable(array.getGenericComponentType())
        : type instanceof TypeVariable;
  }

  Type type() {
    return type;
  }
}
