package io.gofka.broker.api.audit;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiMessage;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The result of an administrative request. It has error codes, but no error messages, which may
 * repeat values of the request.
 *
 * @param text {@code OK}, an error, or how often each occurred: {@code 2 OK, 1 INVALID_CONFIG}
 * @param mayHaveChanged whether a part has succeeded or its outcome is unknown
 */
record Outcome(String text, boolean mayHaveChanged) {
  /** The error code and the lists of a generated class. */
  private static final ClassValue<List<Method>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          return Arrays.stream(type.getMethods())
              .filter(method -> method.getParameterCount() == 0)
              .filter(
                  method ->
                      method.getName().equals("errorCode") || method.getReturnType() == List.class)
              .toList();
        }
      };

  static Outcome of(ApiMessage response) {
    Map<ErrorCode, Integer> counts = new EnumMap<>(ErrorCode.class);
    count(response, counts);
    return of(counts);
  }

  static Outcome ofFailure(Throwable cause) {
    return of(
        Map.of(
            cause instanceof ApiException refused
                ? refused.errorCode()
                : ErrorCode.UNKNOWN_SERVER_ERROR,
            1));
  }

  private static Outcome of(Map<ErrorCode, Integer> counts) {
    List<String> parts = new ArrayList<>();
    counts.forEach(
        (code, count) ->
            parts.add(
                (counts.size() > 1 ? count + " " : "")
                    + (code == ErrorCode.NONE ? "OK" : code.name())));
    return new Outcome(
        parts.isEmpty() ? "nothing to do" : String.join(", ", parts),
        counts.containsKey(ErrorCode.NONE)
            || counts.containsKey(ErrorCode.REQUEST_TIMED_OUT)
            || counts.containsKey(ErrorCode.UNKNOWN_SERVER_ERROR));
  }

  Outcome onlyValidated() {
    return new Outcome(text + " (only validated)", false);
  }

  /**
   * Counts the error of a part, or else the results of its elements, or else its own success.
   * Returns whether anything was counted.
   */
  private static boolean count(Object part, Map<ErrorCode, Integer> counts) {
    ErrorCode own = null;
    List<Object> elements = new ArrayList<>();
    for (Method field : FIELDS.get(part.getClass())) {
      Object value = read(field, part);
      if (value instanceof Short code) {
        own = ErrorCode.of(code);
      } else if (value instanceof List<?> list) {
        elements.addAll(list);
      }
    }
    boolean counted = false;
    if (own == null || own == ErrorCode.NONE) {
      for (Object element : elements) {
        counted |= count(element, counts);
      }
    }
    if (own != null && !counted) {
      counts.merge(own, 1, Integer::sum);
    }
    return counted || own != null;
  }

  private static Object read(Method field, Object part) {
    try {
      return field.invoke(part);
    } catch (ReflectiveOperationException impossible) { // They are public and only return a field.
      throw new IllegalStateException(impossible);
    }
  }
}
