package io.gofka.coordinator.group.epoch;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.netty.buffer.ByteBufUtil;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Keeps each write of a group within one batch of {@code __consumer_offsets}, 1 MB by default. The
 * largest write has one member's profile, target and current assignment.
 */
public final class RecordSizes {
  public static final int MAX_PROFILE_BYTES = 300_000;

  /** About 50,000 partitions of few topics, or 10,000 topics. */
  static final int MAX_UNITS_BYTES = 400_000;

  /** Member ids, instance ids and racks. */
  public static final int MAX_ID_BYTES = 1_000;

  /** A partition and the epoch of its assignment. */
  private static final int UNIT_BYTES = 8;

  /** A topic id or the id of a subtopology, and the lengths of its lists. */
  private static final int SOURCE_BYTES = 32;

  /** No member is assigned more. */
  public static final int MAX_UNITS = MAX_UNITS_BYTES / UNIT_BYTES;

  /** For a write with records of many members. */
  public static final int MAX_WRITE_BYTES = 950_000;

  /** The header of a record, and the numbers in its key and value. */
  private static final int RECORD_BYTES = 40;

  private RecordSizes() {}

  /** Of the three records of a member, without its units. */
  public static long ofMember(String groupId, String memberId, Profile profile) {
    return 3 * (RECORD_BYTES + of(List.of(groupId, memberId))) + profile.sizeBytes();
  }

  /** Of the units in a member's target and in its current assignment, if both are the same. */
  public static <U> long ofAssignments(Set<U> units, Function<U, Object> sourceOf) {
    long sources = units.stream().map(sourceOf).distinct().count();
    return (long) (UNIT_BYTES + Integer.BYTES) * units.size() + 2 * SOURCE_BYTES * sources;
  }

  /** Of a list of strings in a record. */
  public static long of(Collection<String> texts) {
    long bytes = 0;
    for (String text : texts) {
      bytes += ByteBufUtil.utf8Bytes(text) + 3L;
    }
    return bytes;
  }

  public static long of(Profile.Client client) {
    return of(
        List.of(
            client.instanceId().orElse(""),
            client.rackId().orElse(""),
            client.clientId(),
            client.clientHost()));
  }

  /**
   * @throws ApiException INVALID_REQUEST
   */
  static void check(String memberId, Profile profile) {
    for (String id :
        List.of(
            memberId,
            profile.client().instanceId().orElse(""),
            profile.client().rackId().orElse(""))) {
      if (ByteBufUtil.utf8Bytes(id) > MAX_ID_BYTES) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST,
            "member id, instance id and rack may have " + MAX_ID_BYTES + " bytes each");
      }
    }
    if (profile.sizeBytes() > MAX_PROFILE_BYTES) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "the subscription has more than "
              + MAX_PROFILE_BYTES
              + " bytes; subscribe to fewer topics, or by pattern");
    }
  }

  /** The first units of a member's target, as far as they fit into its records. */
  static <U> Fitting<U> fit(Set<U> target, Function<U, Object> sourceOf) {
    SortedSet<U> units = new TreeSet<>();
    Set<Object> sources = new HashSet<>();
    int bytes = 0;
    for (U unit : new TreeSet<>(target)) {
      bytes += UNIT_BYTES + (sources.add(sourceOf.apply(unit)) ? SOURCE_BYTES : 0);
      if (bytes > MAX_UNITS_BYTES) {
        break;
      }
      units.add(unit);
    }
    return new Fitting<>(Collections.unmodifiableSet(units), bytes);
  }

  record Fitting<U>(Set<U> units, int sizeBytes) {}
}
