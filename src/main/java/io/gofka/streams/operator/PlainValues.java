package io.gofka.streams.operator;

import io.gofka.client.Codec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Stores computed values that wait for a join and have no codec. Plain values are texts, numbers,
 * times, byte arrays and enums, and Java records, JavaBeans, lists, sets, maps and optionals of
 * plain values. A JavaBean has a constructor without parameters, and fields that its users can set.
 *
 * <p>A value begins with the name of its kind. A record or bean continues with its class, and with
 * the name and value of each component or field. Decoding creates no other classes of the
 * application than records, beans and enums, whatever the bytes name.
 */
public final class PlainValues<V> implements Codec<V> {
  /** The value can't be stored so that it comes back the same. */
  public static final class NotPlainException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotPlainException(String reason) {
      super(reason, null, false, false);
    }
  }

  private record Shape(List<Field> components, Constructor<?> constructor) {}

  private static final int MAX_DEPTH = 64;

  /** Each parser restores exactly what {@code toString} has written. */
  private static final Map<String, Function<String, Object>> PARSERS =
      Map.ofEntries(
          parser(String.class, text -> text),
          parser(Character.class, text -> text.charAt(0)),
          parser(Boolean.class, Boolean::valueOf),
          parser(Byte.class, Byte::valueOf),
          parser(Short.class, Short::valueOf),
          parser(Integer.class, Integer::valueOf),
          parser(Long.class, Long::valueOf),
          parser(Float.class, Float::valueOf),
          parser(Double.class, Double::valueOf),
          parser(BigInteger.class, BigInteger::new),
          parser(BigDecimal.class, BigDecimal::new),
          parser(UUID.class, UUID::fromString),
          parser(Instant.class, Instant::parse),
          parser(Duration.class, Duration::parse),
          parser(LocalDate.class, LocalDate::parse),
          parser(LocalTime.class, LocalTime::parse),
          parser(LocalDateTime.class, LocalDateTime::parse),
          parser(OffsetDateTime.class, OffsetDateTime::parse),
          parser(ZonedDateTime.class, ZonedDateTime::parse));

  /** Decoded collections are of these classes, or of their subclasses. */
  private static final Set<Class<?>> RESTORED_COLLECTIONS =
      Set.of(
          ArrayList.class, HashSet.class, LinkedHashSet.class, HashMap.class, LinkedHashMap.class);

  private final List<ClassLoader> loaders;
  private final Map<String, Class<?>> classes = new ConcurrentHashMap<>();
  private final Map<Class<?>, Shape> shapes = new ConcurrentHashMap<>();

  /**
   * @param loaders find the classes of stored values; the first loader that knows a name counts
   */
  public PlainValues(List<ClassLoader> loaders) {
    this.loaders = loaders;
  }

  private static <T> Map.Entry<String, Function<String, Object>> parser(
      Class<T> type, Function<String, T> parse) {
    return Map.entry(type.getName(), parse::apply);
  }

  /**
   * @throws NotPlainException also if a record's constructor changes or refuses the components
   */
  @Override
  public byte[] encode(V value) {
    try {
      byte[] bytes = bytesOf(value);
      Object restored = valueOf(bytes);
      if (!Arrays.equals(bytes, bytesOf(restored))
          && !contentOf(value).equals(contentOf(restored))) {
        throw new NotPlainException(
            "a constructor changes the components of " + value.getClass().getName());
      }
      return bytes;
    } catch (NotPlainException known) {
      throw known;
    } catch (IOException | ReflectiveOperationException | RuntimeException failure) {
      throw new NotPlainException(value.getClass().getName() + " can't be rebuilt: " + failure);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // The stream has stored a value of its own type.
  public V decode(byte[] bytes) {
    try {
      return (V) valueOf(bytes);
    } catch (IOException | ReflectiveOperationException failure) {
      throw new IllegalArgumentException(
          "a value that waits for a join no longer fits its class (%s). Run the previous version until it has caught up"
              .formatted(failure),
          failure);
    }
  }

  /**
   * Equal for plain values that differ only in the order of their sets and maps, which {@code
   * Set.copyOf} changes. A record's own {@code equals} may leave components out.
   */
  private Object contentOf(Object value) throws ReflectiveOperationException {
    if (value instanceof byte[] bytes) {
      return ByteBuffer.wrap(bytes);
    }
    if (value instanceof Optional<?> optional) {
      return Optional.ofNullable(contentOf(optional.orElse(null)));
    }
    if (value != null && shapes.containsKey(value.getClass())) {
      List<Object> content = new ArrayList<>(List.of(value.getClass()));
      for (Field component : shapeOf(value.getClass()).components()) {
        content.add(contentOf(component.get(value)));
      }
      return content;
    }
    if (value instanceof Collection<?> items) {
      Collection<Object> content = items instanceof Set ? new HashSet<>() : new ArrayList<>();
      for (Object item : items) {
        content.add(contentOf(item));
      }
      return content;
    }
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> content = new HashMap<>();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        content.put(contentOf(entry.getKey()), contentOf(entry.getValue()));
      }
      return content;
    }
    return value;
  }

  private byte[] bytesOf(Object value) throws IOException, ReflectiveOperationException {
    var bytes = new ByteArrayOutputStream();
    write(new DataOutputStream(bytes), value, 0);
    return bytes.toByteArray();
  }

  private Object valueOf(byte[] bytes) throws IOException, ReflectiveOperationException {
    return read(new DataInputStream(new ByteArrayInputStream(bytes)), 0);
  }

  private void write(DataOutputStream out, Object value, int depth)
      throws IOException, ReflectiveOperationException {
    if (depth > MAX_DEPTH) {
      throw new NotPlainException("a value has more than " + MAX_DEPTH + " levels");
    }
    if (value == null) {
      out.writeUTF("null");
    } else if (PARSERS.containsKey(value.getClass().getName())) {
      String text = value.toString();
      out.writeUTF(value.getClass().getName());
      out.writeInt(text.length());
      out.writeChars(text); // UTF-8 would lose unpaired surrogates.
    } else if (value instanceof byte[] bytes) {
      out.writeUTF("bytes");
      out.writeInt(bytes.length);
      out.write(bytes);
    } else if (value.getClass() == Date.class) {
      out.writeUTF("date");
      write(out, ((Date) value).toInstant(), depth);
    } else if (value instanceof Enum<?> constant) {
      writeClass(out, "enum", constant.getDeclaringClass());
      out.writeUTF(constant.name());
    } else if (value instanceof Record) {
      writeRecord(out, value, depth);
    } else if (value instanceof Optional<?> optional) {
      out.writeUTF("optional");
      write(out, optional.orElse(null), depth + 1);
    } else if (value instanceof List<?> list && isRestorable(list)) {
      writeItems(out, "list", list, depth);
    } else if (value instanceof Set<?> set && isRestorable(set)) {
      writeItems(out, "set", set, depth);
    } else if (value instanceof Map<?, ?> map && isRestorable(map)) {
      writeItems(out, "map", map.keySet(), depth);
      for (Object item : map.values()) {
        write(out, item, depth + 1);
      }
    } else if (shapes.containsKey(value.getClass())
        || Beans.fieldsOf(value.getClass()).isPresent()) {
      writeRecord(out, value, depth);
    } else {
      throw new NotPlainException(value.getClass().getName() + " is not a plain value");
    }
  }

  /** An unmodifiable view of a set or map is left out, since it may hide a comparator. */
  private static boolean isRestorable(Object collection) {
    Class<?> type = collection.getClass();
    return RESTORED_COLLECTIONS.contains(type)
        || type.getName().startsWith("java.util.ImmutableCollections$")
        || type.getName().startsWith("java.util.Collections$Empty")
        || type.getName().startsWith("java.util.Collections$Singleton")
        || (collection instanceof List
            && type.getPackageName().equals("java.util")
            && !Modifier.isPublic(type.getModifiers()));
  }

  private void writeClass(DataOutputStream out, String kind, Class<?> type)
      throws IOException, ClassNotFoundException {
    if (classOf(type.getName()) != type) {
      throw new NotPlainException("two class loaders have a class " + type.getName());
    }
    out.writeUTF(kind);
    out.writeUTF(type.getName());
  }

  private void writeRecord(DataOutputStream out, Object value, int depth)
      throws IOException, ReflectiveOperationException {
    List<Field> components = shapeOf(value.getClass()).components();
    writeClass(out, value instanceof Record ? "record" : "bean", value.getClass());
    out.writeInt(components.size());
    for (Field component : components) {
      out.writeUTF(component.getName());
      write(out, component.get(value), depth + 1);
    }
  }

  private void writeItems(DataOutputStream out, String kind, Collection<?> items, int depth)
      throws IOException, ReflectiveOperationException {
    out.writeUTF(kind);
    out.writeInt(items.size());
    for (Object item : items) {
      write(out, item, depth + 1);
    }
  }

  private Object read(DataInputStream in, int depth)
      throws IOException, ReflectiveOperationException {
    if (depth > MAX_DEPTH) {
      throw new IOException("more than " + MAX_DEPTH + " levels");
    }
    String kind = in.readUTF();
    return switch (kind) {
      case "null" -> null;
      case "bytes" -> in.readNBytes(in.readInt());
      case "enum" -> constantOf(classOf(in.readUTF()), in.readUTF());
      case "date" -> Date.from((Instant) read(in, depth + 1));
      case "record", "bean" -> readRecord(in, classOf(in.readUTF()), depth);
      case "optional" -> Optional.ofNullable(read(in, depth + 1));
      case "list" -> readItems(in, depth);
      case "set" -> new LinkedHashSet<>(readItems(in, depth));
      case "map" -> readMap(in, depth);
      default -> parse(in, kind);
    };
  }

  private static Object parse(DataInputStream in, String kind) throws IOException {
    if (!PARSERS.containsKey(kind)) {
      throw new IOException("unknown kind of value: " + kind);
    }
    var text = new StringBuilder();
    for (int left = in.readInt(); left > 0; left--) {
      text.append(in.readChar());
    }
    return PARSERS.get(kind).apply(text.toString());
  }

  private List<Object> readItems(DataInputStream in, int depth)
      throws IOException, ReflectiveOperationException {
    List<Object> items = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      items.add(read(in, depth + 1));
    }
    return items;
  }

  private Map<Object, Object> readMap(DataInputStream in, int depth)
      throws IOException, ReflectiveOperationException {
    Map<Object, Object> map = new LinkedHashMap<>();
    for (Object key : readItems(in, depth)) {
      map.put(key, read(in, depth + 1));
    }
    return map;
  }

  private Object readRecord(DataInputStream in, Class<?> type, int depth)
      throws IOException, ReflectiveOperationException {
    Map<String, Object> stored = new LinkedHashMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      stored.put(in.readUTF(), read(in, depth + 1));
    }
    Shape shape = shapeOf(type);
    List<String> names = shape.components().stream().map(Field::getName).toList();
    if (!stored.keySet().equals(Set.copyOf(names))) {
      throw new InstantiationException(
          "%s had the components %s, and has %s".formatted(type.getName(), stored.keySet(), names));
    }
    try {
      if (type.isRecord()) {
        return shape.constructor().newInstance(names.stream().map(stored::get).toArray());
      }
      Object bean = shape.constructor().newInstance();
      for (Field field : shape.components()) {
        field.set(bean, stored.get(field.getName()));
      }
      return bean;
    } catch (IllegalArgumentException otherTypes) {
      throw new InstantiationException(type.getName() + " has components of other types");
    }
  }

  private static Object constantOf(Class<?> type, String name) throws NoSuchFieldException {
    for (Object constant : type.isEnum() ? type.getEnumConstants() : new Object[0]) {
      if (((Enum<?>) constant).name().equals(name)) {
        return constant;
      }
    }
    throw new NoSuchFieldException(type.getName() + "." + name);
  }

  private Class<?> classOf(String name) throws ClassNotFoundException {
    Class<?> known = classes.get(name);
    if (known != null) {
      return known;
    }
    var unknown = new ClassNotFoundException(name);
    for (ClassLoader loader : loaders) {
      try {
        Class<?> type = Class.forName(name, /* initialize= */ false, loader);
        classes.put(name, type);
        return type;
      } catch (ClassNotFoundException notInLoader) {
        unknown.addSuppressed(notInLoader);
      }
    }
    throw unknown;
  }

  /** Has the fields, because an accessor may return something else than the component. */
  private Shape shapeOf(Class<?> type) throws ReflectiveOperationException {
    Shape known = shapes.get(type);
    if (known != null) {
      return known;
    }
    List<Field> components = new ArrayList<>();
    Constructor<?> constructor;
    if (type.isRecord()) {
      for (RecordComponent component : type.getRecordComponents()) {
        components.add(type.getDeclaredField(component.getName()));
      }
      constructor =
          type.getDeclaredConstructor(
              components.stream().map(Field::getType).toArray(Class<?>[]::new));
    } else {
      components.addAll(
          Beans.fieldsOf(type)
              .orElseThrow(
                  () ->
                      new InstantiationException(type.getName() + " is not a record or JavaBean")));
      constructor = type.getDeclaredConstructor();
    }
    components.forEach(field -> field.setAccessible(true));
    constructor.setAccessible(true);
    var shape = new Shape(components, constructor);
    shapes.put(type, shape);
    return shape;
  }
}
