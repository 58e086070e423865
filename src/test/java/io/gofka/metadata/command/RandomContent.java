package io.gofka.metadata.command;

import io.gofka.common.HostPort;
import io.gofka.metadata.image.VersionRange;
import io.gofka.platform.config.ConfigOp;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Random values of records, by the types of their components, and of messages. */
final class RandomContent {
  private static final int MAX_ELEMENTS = 4;
  private static final String LETTERS = "abcXYZ019-._ äß\u20ac\ud83d\ude00";

  /** Fields that the latest version of their message doesn't have. */
  private static final Set<String> OLD_FIELDS =
      Set.of(
          "DeleteTopicsRequest.topicNames",
          "FeatureUpdateKey.allowDowngrade",
          "UpdateFeaturesResponse.results");

  private final Random random;

  RandomContent(Random random) {
    this.random = random;
  }

  Object of(Type type) {
    if (type instanceof ParameterizedType generic) {
      return of(generic);
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isEnum()) {
      return plain.getEnumConstants()[random.nextInt(plain.getEnumConstants().length)];
    }
    if (plain == ConfigOp.class) { // Its parts must fit each other.
      return new ConfigOp(text(), (ConfigOp.Type) of(ConfigOp.Type.class), Optional.of(text()));
    }
    if (plain == VersionRange.class) {
      short min = (short) random.nextInt(10);
      return new VersionRange(min, (short) (min + random.nextInt(30)));
    }
    if (plain == HostPort.class) {
      return new HostPort(text(), random.nextInt(65_536));
    }
    if (plain.isSealed()) {
      Class<?>[] kinds = plain.getPermittedSubclasses();
      return of(kinds[random.nextInt(kinds.length)]);
    }
    if (isMessage(plain)) {
      return message(plain);
    }
    return plain.isRecord() ? record(plain) : value(plain);
  }

  private Object of(ParameterizedType type) {
    Type[] arguments = type.getActualTypeArguments();
    if (type.getRawType() == Optional.class) {
      return random.nextInt(3) == 0 ? Optional.empty() : Optional.of(of(arguments[0]));
    }
    if (type.getRawType() == List.class) {
      List<Object> elements = new ArrayList<>();
      for (int count = random.nextInt(MAX_ELEMENTS); count > 0; count--) {
        elements.add(of(arguments[0]));
      }
      return elements;
    }
    if (type.getRawType() == Map.class || type.getRawType() == SortedMap.class) {
      boolean nulls = arguments[1] == String.class;
      Map<Object, Object> entries = new TreeMap<>();
      for (int count = random.nextInt(MAX_ELEMENTS); count > 0; count--) {
        entries.put(of(arguments[0]), nulls && random.nextInt(4) == 0 ? null : of(arguments[1]));
      }
      return entries;
    }
    throw new IllegalArgumentException("no random " + type);
  }

  /** One of the protocol, or a part of it. */
  private static boolean isMessage(Class<?> type) {
    return type.getPackageName().equals("io.gofka.protocol.message");
  }

  /** Each field is set by a method of its name that returns the message. */
  private Object message(Class<?> type) {
    try {
      Object message = type.getDeclaredConstructor().newInstance();
      for (Method method : type.getDeclaredMethods()) {
        if (method.getReturnType() == type
            && method.getParameterCount() == 1
            && !method.getName().equals("unknownTaggedFields")
            && !OLD_FIELDS.contains(type.getSimpleName() + "." + method.getName())) {
          method.invoke(message, field(method));
        }
      }
      return message;
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("no random " + type, e);
    }
  }

  private Object field(Method setter) {
    return switch (setter.getName()) {
      case "port" -> random.nextInt(65_536);
      case "leaderRecoveryState" -> (byte) random.nextInt(2);
      default -> of(setter.getGenericParameterTypes()[0]);
    };
  }

  private Object record(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Object[] values =
        Arrays.stream(components)
            .map(component -> of(component.getGenericType()))
            .toArray(Object[]::new);
    try {
      var constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("no random " + type, e);
    }
  }

  private Object value(Class<?> type) {
    if (type == int.class || type == Integer.class) {
      return random.nextInt();
    }
    if (type == long.class) {
      return random.nextLong();
    }
    if (type == OptionalInt.class) { // Ids and epochs, which are never negative.
      return random.nextBoolean() ? OptionalInt.empty() : OptionalInt.of(random.nextInt(1_000));
    }
    if (type == OptionalLong.class) {
      return random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(random.nextInt(1_000));
    }
    if (type == double.class) {
      return random.nextDouble();
    }
    if (type == short.class) {
      return (short) random.nextInt();
    }
    if (type == byte.class) {
      return (byte) random.nextInt();
    }
    if (type == boolean.class) {
      return random.nextBoolean();
    }
    if (type == ByteBuf.class) {
      byte[] bytes = new byte[random.nextInt(70)];
      random.nextBytes(bytes);
      return Unpooled.wrappedBuffer(bytes);
    }
    if (type == UUID.class) {
      return new UUID(random.nextLong(), random.nextLong());
    }
    if (type == String.class) {
      return text();
    }
    throw new IllegalArgumentException("no random " + type);
  }

  private String text() {
    int[] points = LETTERS.codePoints().toArray();
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(12); length > 0; length--) {
      text.appendCodePoint(points[random.nextInt(points.length)]);
    }
    return text.toString();
  }
}
