package io.gofka.streams.assign;

import static io.gofka.streams.assign.UserData.readList;
import static io.gofka.streams.assign.UserData.writeList;

import io.gofka.protocol.WireException;
import io.gofka.protocol.WireReader;
import io.gofka.streams.assign.Subscription.TaskNumber;
import java.util.List;

/**
 * What a member gets besides the input partitions of its active tasks. Written as {@link UserData},
 * in the order of the components.
 *
 * @param refusal why the member and the leader can't work together; empty when they can
 * @param fingerprint of the subscription that this answers
 * @param startedAtMs of that subscription, or {@link #ANY_PROCESS}
 * @param mustRelease the member has owned partitions that it doesn't get again
 * @param standbys including {@code warmUps}
 * @param promised tasks that their owners give up for this member
 */
record Share(
    String refusal,
    long fingerprint,
    long startedAtMs,
    boolean mustRelease,
    List<TaskNumber> standbys,
    List<TaskNumber> warmUps,
    List<TaskNumber> promised) {

  /** The leader couldn't read when the member has started. */
  static final long ANY_PROCESS = 0;

  static final String TOO_OLD =
      "one of them runs a release before 0.4.0, which must first be upgraded to 0.5.0, or be stopped";

  /** The last field. Without it, members of release 0.5.0 would let no record wait for a join. */
  private static final short ALL_FEATURES = 0x0201;

  byte[] encode() {
    return UserData.write(
        out -> {
          UserData.writeString(out, refusal);
          out.writeLong(fingerprint).writeLong(startedAtMs).writeBoolean(mustRelease);
          for (List<TaskNumber> tasks : List.of(standbys, warmUps, promised)) {
            writeList(out, tasks, task -> task.write(out));
          }
          out.writeShort(ALL_FEATURES);
        });
  }

  /**
   * @throws WireException when the data is none
   */
  static Share decode(byte[] data) {
    WireReader in = UserData.reader(data, "The assignment");
    String refusal = in.string(false, false, "refusal");
    long fingerprint = in.int64("fingerprint");
    long startedAtMs = in.int64("startedAtMs");
    boolean mustRelease = in.bool("mustRelease");
    List<TaskNumber> standbys = readList(in, "standbys", () -> TaskNumber.read(in));
    List<TaskNumber> warmUps = readList(in, "warmUps", () -> TaskNumber.read(in));
    List<TaskNumber> promised = readList(in, "promised", () -> TaskNumber.read(in));
    if (refusal.isEmpty() && !hasFeatures(in)) {
      refusal = TOO_OLD;
    }
    return new Share(refusal, fingerprint, startedAtMs, mustRelease, standbys, warmUps, promised);
  }

  /** A leader of a release before 0.4.0 writes at most one byte of {@link #ALL_FEATURES}. */
  private static boolean hasFeatures(WireReader in) {
    if (in.hasRemaining()) {
      in.int8("features");
    }
    return in.hasRemaining();
  }
}
