package io.gofka.streams.operator;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Tells JavaBeans from other classes. A class with hidden state is no bean: a copy might not work
 * like the original, and stored bytes could give it a state that no program can.
 */
final class Beans {
  private Beans() {}

  /** All fields of an instance, also inherited fields; empty if the class is no bean. */
  static Optional<List<Field>> fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      Arrays.stream(each.getDeclaredFields())
          .filter(field -> !Modifier.isStatic(field.getModifiers()))
          .forEach(fields::add);
    }
    boolean isBean =
        !fields.isEmpty()
            && fields.stream().allMatch(Beans::canBeSet)
            && Arrays.stream(type.getDeclaredConstructors())
                .anyMatch(constructor -> constructor.getParameterCount() == 0);
    return isBean ? Optional.of(fields) : Optional.empty();
  }

  private static boolean canBeSet(Field field) {
    String setter = "set" + field.getName();
    return !Modifier.isFinal(field.getModifiers())
        && !field.getDeclaringClass().getName().startsWith("java.")
        && (!Modifier.isPrivate(field.getModifiers())
            || Arrays.stream(field.getDeclaringClass().getDeclaredMethods())
                .anyMatch(method -> method.getName().equalsIgnoreCase(setter)));
  }
}
