package io.gofka.streams.assign;

import static io.gofka.streams.assign.UserData.readList;
import static io.gofka.streams.assign.UserData.writeList;
import static io.gofka.streams.assign.UserData.writeString;

import io.gofka.protocol.WireException;
import io.gofka.protocol.WireReader;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a member tells when it joins. Written as {@link UserData}.
 *
 * @param version the same for all members with the same graph and queues of joins
 * @param startedAtMs wall clock
 * @param promised the tasks that the last round took from others for this member
 * @param joins for each subtopology, a number that members must share to run it together
 */
record Subscription(
    long version,
    long startedAtMs,
    int parallelism,
    int standbys,
    List<Shape> subtopologies,
    List<Copy> copies,
    List<TaskNumber> promised,
    List<Integer> joins) {

  /** The member runs a release that can't read all that the tasks of this release store. */
  static final class TooOldException extends Exception {
    private static final long serialVersionUID = 1L;

    final long startedAtMs;

    TooOldException(long startedAtMs) {
      this.startedAtMs = startedAtMs;
    }
  }

  /**
   * A subtopology. Members of any versions can take each other's tasks where these are equal.
   *
   * @param tasksWithState from partition 0 on. After a merge, there can be more tasks.
   */
  record Shape(SortedSet<String> inputs, SortedSet<String> changelogs, int tasksWithState) {
    void write(ByteBuf out) {
      writeList(out, inputs, topic -> writeString(out, topic));
      writeList(out, changelogs, topic -> writeString(out, topic));
      out.writeInt(tasksWithState);
    }

    static Shape read(WireReader in) {
      return new Shape(topics(in, "inputs"), topics(in, "changelogs"), in.int32("tasksWithState"));
    }
  }

  /**
   * The local state of a task.
   *
   * @param offsets the sum over its changelogs
   */
  record Copy(TaskNumber task, long offsets, boolean hasCaughtUp) {
    void write(ByteBuf out) {
      task.write(out);
      out.writeLong(offsets).writeBoolean(hasCaughtUp);
    }

    static Copy read(WireReader in) {
      return new Copy(
          TaskNumber.read(in), Math.max(0, in.int64("offsets")), in.bool("hasCaughtUp"));
    }
  }

  /**
   * A task, between one member and the leader.
   *
   * @param subtopology its index in the subscription of that member
   */
  record TaskNumber(int subtopology, int partition) {
    void write(ByteBuf out) {
      out.writeShort(subtopology).writeInt(partition);
    }

    static TaskNumber read(WireReader in) {
      return new TaskNumber(in.uint16("subtopology"), in.int32("partition"));
    }
  }

  /** Of all that a restart can change, and that the leader goes by. */
  long fingerprint() {
    return (version * 31 + parallelism) * 1_000_003 + standbys;
  }

  byte[] encode() {
    return UserData.write(
        out -> {
          out.writeLong(version).writeLong(startedAtMs).writeInt(parallelism).writeInt(standbys);
          out.writeInt(0); // An unused list of shapes.
          writeList(out, copies, copy -> copy.write(out));
          writeList(out, promised, task -> task.write(out));
          out.writeBoolean(true); // Tells a leader of release 0.5.0 that records may wait.
          writeList(out, subtopologies, shape -> shape.write(out));
          writeList(out, joins, out::writeInt);
        });
  }

  /**
   * @throws WireException when the data is none
   */
  static Subscription decode(byte[] data) throws TooOldException {
    WireReader in = UserData.reader(data, "The subscription");
    long version = in.int64("version");
    long startedAtMs = in.int64("startedAtMs");
    int parallelism = Math.max(1, in.int32("parallelism"));
    int standbys = Math.max(0, in.int32("standbys"));
    shapes(in);
    List<Copy> copies = readList(in, "copies", () -> Copy.read(in));
    List<TaskNumber> promised = readList(in, "promised", () -> TaskNumber.read(in));
    if (in.hasRemaining()) {
      in.bool("recordsMayWait");
      List<Shape> shapes = shapes(in);
      if (in.hasRemaining()) {
        List<Integer> joins = readList(in, "joins", () -> in.int32("joins"));
        if (joins.size() != shapes.size()) {
          throw new WireException(
              "The subscription has %s subtopologies, but joins for %s"
                  .formatted(shapes.size(), joins.size()));
        }
        return new Subscription(
            version, startedAtMs, parallelism, standbys, shapes, copies, promised, joins);
      }
    }
    throw new TooOldException(startedAtMs);
  }

  private static List<Shape> shapes(WireReader in) {
    return readList(in, "subtopologies", () -> Shape.read(in));
  }

  private static SortedSet<String> topics(WireReader in, String name) {
    return new TreeSet<>(readList(in, name, () -> in.string(false, false, name)));
  }
}
