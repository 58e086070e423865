package io.gofka.client.facade;

import io.gofka.client.connection.ClientSecurity;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The properties that a user has given, and the mistakes that were found in them. */
final class GivenProperties {
  private final Map<String, Object> values;
  private final ClientSecurity security;
  private final Map<String, String> mistakes = new LinkedHashMap<>();

  GivenProperties(Map<String, ?> values, ClientSecurity security) {
    this.values = new TreeMap<>(values);
    this.security = security;
  }

  /** What the builder's methods have said about TLS and login. */
  ClientSecurity security() {
    return security;
  }

  Map<String, Object> values() {
    return values;
  }

  /** The value of a property; its default when it isn't given or is wrong. */
  <T> T read(Property<T> property) {
    if (values.containsKey(property.name())) {
      Object value = values.get(property.name());
      try {
        return property.reader().apply(Objects.requireNonNull(value));
      } catch (IllegalArgumentException | NullPointerException | ArithmeticException notAllowed) {
        mistake(property.name(), "must be " + property.allowed() + ", not " + value);
      }
    }
    return property.defaultValue();
  }

  void mistake(String name, String text) {
    mistakes.put(name, text);
  }

  /**
   * @throws IllegalArgumentException when there are mistakes; names all of them
   */
  void refuseMistakes() {
    if (!mistakes.isEmpty()) {
      StringBuilder text = new StringBuilder("the client can't use these settings:");
      mistakes.forEach(
          (name, mistake) -> text.append("\n  ").append(name).append(' ').append(mistake));
      throw new IllegalArgumentException(text.toString());
    }
  }
}
