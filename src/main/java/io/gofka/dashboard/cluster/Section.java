package io.gofka.dashboard.cluster;

import com.fasterxml.jackson.databind.JavaType;
import io.gofka.common.Loggers;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.ParameterizedType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Declares one section of a node's report: {@code Section<ReportedTraffic> SECTION = new
 * Section<>("traffic") {}}. The braces keep the type for {@link RecordJson}.
 *
 * <p>A section that is a map, or a map of maps, is written and read entry by entry. An entry that
 * has not changed keeps its record and its JSON, so a large section costs little where little
 * changes.
 *
 * @param <T> a record, or a map whose keys are strings or numbers
 */
public abstract class Section<T> {
  private static final Logger LOG = Loggers.of(Section.class);

  /** A content in both forms, neither of which is ever changed. */
  record Mapped(Object value, Object json) {
    static final Mapped NONE = new Mapped(null, null);

    /** One entry of a map; both forms are null if there is none. */
    private Mapped entry(Object key, String name) {
      return value == null
          ? NONE
          : new Mapped(((Map<?, ?>) value).get(key), ((Map<?, ?>) json).get(name));
    }
  }

  private final String name;
  private final JavaType type;

  protected Section(String name) {
    this.name = name;
    ParameterizedType declared = (ParameterizedType) getClass().getGenericSuperclass();
    this.type = RecordJson.type(declared.getActualTypeArguments()[0]);
  }

  public final String name() {
    return name;
  }

  /** Keeps the JSON of {@code before}, or of its entries, where the content is equal. */
  final Mapped write(T content, Mapped before) {
    return new Mapped(content, write(content, type, before));
  }

  @SuppressWarnings("ReferenceEquality") // What is unchanged is the same object.
  private static Object write(Object value, JavaType type, Mapped before) {
    if (value == before.value()) {
      return before.json();
    }
    if (!type.isMapLikeType()) {
      return value.equals(before.value()) ? before.json() : RecordJson.write(value);
    }
    Map<?, ?> entries = (Map<?, ?>) value;
    Map<String, Object> json = new LinkedHashMap<>(2 * entries.size());
    boolean same = before.value() instanceof Map<?, ?> old && old.size() == entries.size();
    for (Map.Entry<?, ?> entry : entries.entrySet()) {
      String name = entry.getKey().toString();
      Mapped old = before.entry(entry.getKey(), name);
      Object written = write(entry.getValue(), type.getContentType(), old);
      json.put(name, written);
      same &= written == old.json();
    }
    return same ? before.json() : json;
  }

  /** The content of what a node has sent; without a value if it can't be read. */
  @SuppressWarnings("ReferenceEquality") // What is unchanged is the same object.
  final Mapped read(Map<String, Object> json, Mapped before) {
    try {
      return json == before.json() ? before : new Mapped(read(json, type, before), json);
    } catch (IllegalArgumentException unreadable) {
      LOG.debug("The section {} can't be read", name, unreadable);
      return new Mapped(null, json);
    }
  }

  /** The content in which everything is missing. */
  @SuppressWarnings("unchecked") // The type is that of T.
  final T empty() {
    return (T) read(Map.of(), type, Mapped.NONE);
  }

  @SuppressWarnings("ReferenceEquality") // What is unchanged is the same object.
  private Object read(Object json, JavaType type, Mapped before) {
    if (before.value() != null && plain(json) == plain(before.json())) {
      return before.value();
    }
    if (!type.isMapLikeType()) {
      return RecordJson.read(json, type);
    }
    if (!(plain(json) instanceof Map<?, ?> entries)) {
      throw new IllegalArgumentException(json + " is not an object");
    }
    Mapped all = new Mapped(before.value(), plain(before.json()));
    Map<Object, Object> read = new LinkedHashMap<>(2 * entries.size());
    for (Map.Entry<?, ?> entry : entries.entrySet()) {
      String field = (String) entry.getKey();
      try {
        Object key = key(field, type.getKeyType());
        if (entry.getValue() != null) {
          read.put(key, read(entry.getValue(), type.getContentType(), all.entry(key, field)));
        }
      } catch (IllegalArgumentException unreadable) { // The other entries count.
        LOG.debug("{} in the section {} can't be read", field, name, unreadable);
      }
    }
    return Collections.unmodifiableMap(read);
  }

  private static Object key(String field, JavaType type) {
    if (type.hasRawClass(Integer.class)) {
      return Integer.valueOf(field);
    }
    return type.hasRawClass(Long.class) ? Long.valueOf(field) : field;
  }

  /** Merged changes are a {@link JsonObject} where parsed JSON has a map. */
  private static Object plain(Object json) {
    return json instanceof JsonObject object ? object.getMap() : json;
  }
}
