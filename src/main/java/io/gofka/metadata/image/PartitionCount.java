package io.gofka.metadata.image;

import java.util.Locale;

/**
 * A number of partitions for people. They know how many partitions they have created, so those of
 * internal topics are never added to these, but named beside them.
 *
 * @param own of the users' topics
 * @param internal of internal topics
 */
public record PartitionCount(int own, int internal) {
  public static final PartitionCount NONE = new PartitionCount(0, 0);

  /** Some partitions of this topic. */
  public static PartitionCount of(String topic, int count) {
    return TopicImage.isInternal(topic)
        ? new PartitionCount(0, count)
        : new PartitionCount(count, 0);
  }

  public static PartitionCount one(String topic) {
    return of(topic, 1);
  }

  public PartitionCount plus(PartitionCount more) {
    return new PartitionCount(own + more.own, internal + more.internal);
  }

  public int all() {
    return own + internal;
  }

  /** Such as {@code 8 partitions}, {@code 8 partitions and 17 internal partitions}. */
  public String text() {
    if (internal == 0) {
      return counted(own, "partition");
    }
    return own == 0
        ? counted(internal, "internal partition")
        : counted(own, "partition") + " and " + counted(internal, "internal partition");
  }

  /** For a table: {@code 8}, or {@code 8+17} with internal ones. */
  public String cell() {
    return own + (internal == 0 ? "" : "+" + internal);
  }

  private static String counted(int number, String what) {
    return String.format(Locale.ROOT, "%,d %s%s", number, what, number == 1 ? "" : "s");
  }
}
