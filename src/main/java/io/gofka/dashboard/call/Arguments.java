package io.gofka.dashboard.call;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/** The fields of a request, checked against their description. */
public final class Arguments {
  /** What {@link #by} returns for a caller without a login and without a name. */
  public static final String UNNAMED_CALLER = "a page";

  private final JsonObject values;

  private final Caller caller;

  private final LongConsumer memory;

  private Arguments(JsonObject values, Caller caller, LongConsumer memory) {
    this.caller = caller;
    this.values = values;
    this.memory = memory;
  }

  /**
   * @throws Refused when a field is unknown, missing or of another type
   */
  public static Arguments of(List<Field> fields, JsonObject request) {
    return of(fields, request, Caller.ANYBODY);
  }

  /** The same for a caller who may have logged in. */
  public static Arguments of(List<Field> fields, JsonObject request, Caller caller) {
    for (String name : request.fieldNames()) {
      if (fields.stream().noneMatch(field -> field.name().equals(name))) {
        throw Refused.badRequest("There is no field " + name + ".");
      }
    }
    JsonObject values = new JsonObject();
    for (Field field : fields) {
      Object value = request.getValue(field.name());
      if (value != null) {
        values.put(field.name(), read(field, value));
      } else if (field.required()) {
        throw Refused.badRequest(field.name() + " is missing.");
      }
    }
    return new Arguments(values, caller, bytes -> {});
  }

  /** The same fields, of a request whose memory counts against a budget. */
  Arguments claiming(LongConsumer newMemory) {
    return new Arguments(values, caller, newMemory);
  }

  /**
   * For a call that makes much more of its request than the request's size tells. To be called on
   * the loop of the HTTP server, before the memory is taken.
   *
   * @throws Refused when the caller's share has no room
   */
  public void requireMemory(long bytes) {
    memory.accept(bytes);
  }

  private static Object read(Field field, Object value) {
    Object read =
        switch (field.type()) {
          case TEXT -> value instanceof String ? value : null;
          case WHOLE -> whole(value);
          case TRUTH -> value instanceof Boolean ? value : null;
          case LIST -> value instanceof JsonArray ? value : null;
          case OBJECT -> value instanceof JsonObject ? value : null;
        };
    if (read == null) {
      throw Refused.badRequest(field.name() + " must be " + article(field.type()) + ".");
    }
    return read;
  }

  private static Long whole(Object value) {
    if (value instanceof Integer || value instanceof Long) {
      return ((Number) value).longValue();
    }
    try {
      return value instanceof String text ? Long.valueOf(text) : null;
    } catch (NumberFormatException none) {
      return null;
    }
  }

  private static String article(Field.Type type) {
    return switch (type) {
      case TEXT -> "a text";
      case WHOLE -> "a whole number";
      case TRUTH -> "true or false";
      case LIST -> "a list";
      case OBJECT -> "an object";
    };
  }

  public Caller caller() {
    return caller;
  }

  /** The text of the field {@code by}; a logged-in caller can't name somebody else. */
  public String by() {
    return caller.isLoggedIn()
        ? caller.principal().name()
        : optionalText("by").orElse(UNNAMED_CALLER);
  }

  public String text(String name) {
    return values.getString(name);
  }

  public Optional<String> optionalText(String name) {
    return Optional.ofNullable(values.getString(name));
  }

  public long whole(String name) {
    return values.getLong(name);
  }

  public OptionalLong optionalWhole(String name) {
    Long value = values.getLong(name);
    return value == null ? OptionalLong.empty() : OptionalLong.of(value);
  }

  public boolean truth(String name, boolean otherwise) {
    return values.getBoolean(name, otherwise);
  }

  public JsonArray list(String name) {
    return values.getJsonArray(name, new JsonArray());
  }

  public JsonObject object(String name) {
    return values.getJsonObject(name, new JsonObject());
  }
}
