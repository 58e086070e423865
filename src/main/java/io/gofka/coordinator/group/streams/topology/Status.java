package io.gofka.coordinator.group.streams.topology;

import io.gofka.common.Words;
import java.util.Collection;

/** Something that a member learns with each heartbeat while it lasts. It is not an error. */
public record Status(Code code, String detail) {
  /** A detail names at most this many topics. */
  private static final int MAX_NAMES = 3;

  public enum Code {
    /** The member's topology epoch is lower than the group's. */
    STALE_TOPOLOGY(0),
    MISSING_SOURCE_TOPICS(1),
    INCORRECTLY_PARTITIONED_TOPICS(2),
    MISSING_INTERNAL_TOPICS(3),
    /** A member has asked that all instances of the application stop. */
    SHUTDOWN_APPLICATION(4),
    ASSIGNMENT_DELAYED(5),
    /** Members that send version 0 don't know this code. */
    MISSING_CLIENT_TAGS(6);

    private final byte id;

    Code(int id) {
      this.id = (byte) id;
    }

    /** The number in the protocol. */
    public byte id() {
      return id;
    }
  }

  /** The first few, and how many more there are. */
  public static String summary(Collection<String> names) {
    return Words.plainList(names, MAX_NAMES);
  }
}
