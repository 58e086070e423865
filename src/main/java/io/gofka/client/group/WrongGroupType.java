package io.gofka.client.group;

import io.gofka.common.GroupType;
import java.util.Arrays;
import java.util.Optional;

/** A member has asked to join a group of another type. */
public final class WrongGroupType {
  private WrongGroupType() {}

  /**
   * The type that the group has, if the broker tells it. Gofka does; Apache Kafka doesn't.
   *
   * @param message of an answer with GROUP_ID_NOT_FOUND; may be null
   */
  public static Optional<GroupType> namedIn(String message) {
    return Arrays.stream(GroupType.values())
        .filter(type -> message != null && message.endsWith(GroupType.errorSuffix(type.toString())))
        .findFirst();
  }

  /** What the group is, and what its user can do. */
  public static String explain(GroupType actual) {
    String remedy =
        switch (actual) {
          case CLASSIC, CONSUMER -> "use group(...) instead of queue(...), or use another name";
          case SHARE -> "use queue(...) instead of group(...), or use another name";
          case STREAMS -> "only its Kafka Streams application can join it, so use another name";
        };
    return "it is a " + actual + " group; " + remedy;
  }
}
