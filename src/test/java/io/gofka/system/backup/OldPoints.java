package io.gofka.system.backup;

import io.gofka.backup.format.Point;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;

/** Stands in for the time that passes between rounds. */
final class OldPoints {
  private OldPoints() {}

  /** The same point, of a round that began so much earlier. */
  static Point earlier(Point point, long byMs) throws ReflectiveOperationException {
    List<Class<?>> types = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (RecordComponent field : Point.class.getRecordComponents()) {
      types.add(field.getType());
      values.add(
          field.getName().equals("beganMs")
              ? point.beganMs() - byMs
              : field.getAccessor().invoke(point));
    }
    return Point.class.getConstructor(types.toArray(Class<?>[]::new)).newInstance(values.toArray());
  }
}
