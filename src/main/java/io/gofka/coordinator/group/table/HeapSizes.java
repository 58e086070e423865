package io.gofka.coordinator.group.table;

import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.JoinGroup.Protocol;
import io.netty.buffer.ByteBufUtil;
import java.util.Collection;

/**
 * Estimates of the heap that the parts of a group take, in bytes, also after a load from the log.
 */
public final class HeapSizes {
  /** A member with its timers, without its names, subscription and assignment. */
  public static final int MEMBER_BYTES = 1_000;

  /** A partition or task in the target and the current assignment of a member. */
  public static final int UNIT_BYTES = 200;

  /** A string in a set, without its characters. */
  public static final int NAME_BYTES = 130;

  /** A group of any kind with its timers and its story, without its members and its id. */
  private static final int GROUP_BYTES = 2_000;

  /** An offset with its key, without the characters of its topic and its metadata. */
  private static final int OFFSET_BYTES = 300;

  /** What an offset takes in addition until its record or its transaction is committed. */
  private static final int UNCOMMITTED_BYTES = 400;

  private HeapSizes() {}

  /** The entry under which a group's offsets are kept. */
  public static long ofOffsetsEntry(String groupId) {
    return OFFSET_BYTES + ofText(groupId);
  }

  /** A group that has only offsets takes this when its first member joins. */
  public static long ofGroup(String groupId) {
    return GROUP_BYTES + 2 * ofText(groupId);
  }

  /** Without its metadata. */
  public static long ofOffset(TopicPartition partition) {
    return (long) OFFSET_BYTES + partition.topic().length();
  }

  /**
   * An offset in flight or in an open transaction. After a load, each has a copy of the group id.
   */
  public static long ofUncommitted(String groupId, TopicPartition partition, String metadata) {
    return UNCOMMITTED_BYTES + ofText(groupId) + ofOffset(partition) + ofText(metadata);
  }

  /** Only the characters. A single character outside ASCII may make all take two bytes. */
  public static long ofText(String text) {
    return ByteBufUtil.utf8Bytes(text) == text.length() ? text.length() : 2L * text.length();
  }

  public static long ofNames(Collection<String> names) {
    long bytes = 0;
    for (String name : names) {
      bytes += NAME_BYTES + 2L * name.length();
    }
    return bytes;
  }

  public static long ofProtocols(Collection<Protocol> protocols) {
    long bytes = 0;
    for (Protocol protocol : protocols) {
      bytes += NAME_BYTES + ofText(protocol.name()) + protocol.metadata().size();
    }
    return bytes;
  }
}
