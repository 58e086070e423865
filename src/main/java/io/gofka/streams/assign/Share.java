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
 * @param refusal why the leader can't use the subscription; empty when it can
 * @param fingerprint of the subscription that this answers
 * @param startedAtMs of that subscription
 * @param mustRelease the member has owned partitions that it doesn't get again
 * @param standbys including {@code warmUps}
 * @param promised tasks that their owners give up for this member
 * @param deferral a leader of release 0.2.0 writes none
 * @param allReadBeans no member is of release 0.3.0 or earlier; false under such a leader
 */
record Share(
    String refusal,
    long fingerprint,
    long startedAtMs,
    boolean mustRelease,
    List<TaskNumber> standbys,
    List<TaskNumber> warmUps,
    List<TaskNumber> promised,
    Deferral deferral,
    boolean allReadBeans) {

  static Share refused(String why) {
    return new Share(why, 0, 0, false, List.of(), List.of(), List.of(), Deferral.FORBIDDEN, false);
  }

  byte[] encode() {
    return UserData.write(
        out -> {
          UserData.writeString(out, refusal);
          out.writeLong(fingerprint).writeLong(startedAtMs).writeBoolean(mustRelease);
          for (List<TaskNumber> tasks : List.of(standbys, warmUps, promised)) {
            writeList(out, tasks, task -> task.write(out));
          }
          out.writeByte(deferral.code).writeBoolean(allReadBeans);
        });
  }

  /**
   * @throws WireException when the data is none
   */
  static Share decode(byte[] data) {
    WireReader in = UserData.reader(data, "The assignment");
    return new Share(
        in.string(false, false, "refusal"),
        in.int64("fingerprint"),
        in.int64("startedAtMs"),
        in.bool("mustRelease"),
        readList(in, "standbys", () -> TaskNumber.read(in)),
        readList(in, "warmUps", () -> TaskNumber.read(in)),
        readList(in, "promised", () -> TaskNumber.read(in)),
        in.hasRemaining() ? Deferral.of(in.int8("deferral")) : Deferral.FORBIDDEN,
        in.hasRemaining() && in.bool("allReadBeans"));
  }
}
