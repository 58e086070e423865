package io.gofka.broker.network;

import io.gofka.protocol.ApiMessage;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;

/**
 * Finds out whether a response reports an error: every response has a field {@code errorCode}, at
 * the top or in its lists of topics, partitions or groups.
 */
final class ResponseErrors {
  /** Elements of all lists together that are looked at. */
  private static final int MAX_PARTS = 500;

  /** Elements of one list that are looked at. */
  private static final int MAX_ELEMENTS = 100;

  /** Error codes and lists of a generated class; empty for all others. */
  private static final ClassValue<Method[]> FIELDS =
      new ClassValue<>() {
        @Override
        protected Method[] computeValue(Class<?> type) {
          return type.getPackageName().equals(PACKAGE)
              ? Arrays.stream(type.getMethods())
                  .filter(ResponseErrors::matters)
                  .toArray(Method[]::new)
              : new Method[0];
        }
      };

  private static final String PACKAGE = ApiMessage.class.getPackageName() + ".message";

  private int looked;

  private ResponseErrors() {}

  private static boolean matters(Method method) {
    return method.getParameterCount() == 0
        && (method.getName().equals("errorCode") || method.getReturnType() == List.class);
  }

  static boolean isIn(ApiMessage response) {
    return new ResponseErrors().isInPart(response);
  }

  private boolean isInPart(Object part) {
    for (Method field : FIELDS.get(part.getClass())) {
      Object value;
      try {
        value = field.invoke(part);
      } catch (
          ReflectiveOperationException impossible) { // They are public and only return a field.
        throw new IllegalStateException(impossible);
      }
      if (value instanceof Short code && code != 0) {
        return true;
      }
      if (value instanceof List<?> list && isInAny(list)) {
        return true;
      }
    }
    return false;
  }

  private boolean isInAny(List<?> parts) {
    int end = Math.min(parts.size(), MAX_ELEMENTS);
    for (int i = 0; i < end && looked < MAX_PARTS; i++) {
      looked++;
      if (isInPart(parts.get(i))) {
        return true;
      }
    }
    return false;
  }
}
