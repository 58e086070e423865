package io.gofka.streams.assign;

import static io.gofka.streams.assign.UserData.readList;
import static io.gofka.streams.assign.UserData.writeList;
import static io.gofka.streams.assign.UserData.writeString;

import io.gofka.protocol.WireException;
import io.gofka.protocol.WireReader;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a member tells when it joins. Written as {@link UserData}, in the order of the components.
 *
 * @param version the same for all members with the same graph, queues of joins, and release
 * @param startedAtMs wall clock
 * @param subtopologies as release 0.2.0 has them: without the changelogs of waiting records
 * @param promised the tasks that the last round took from others for this member
 * @param extension empty for a member of release 0.2.0
 */
record Subscription(
    long version,
    long startedAtMs,
    int parallelism,
    int standbys,
    List<Shape> subtopologies,
    List<Copy> copies,
    List<TaskNumber> promised,
    Optional<Extension> extension) {

  /**
   * @param mayHaveDeferred see {@link Deferral}
   * @param subtopologies with all their changelogs
   * @param joins for each subtopology, a number that members must share to run it together; empty
   *     for a member of release 0.3.0
   */
  record Extension(boolean mayHaveDeferred, List<Shape> subtopologies, List<Integer> joins) {}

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
  record Copy(TaskNumber task, long offsets, boolean hasCaughtUp) {}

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

  boolean isOfOldRelease() {
    return extension.isEmpty();
  }

  boolean mayHaveDeferred() {
    return extension.filter(Extension::mayHaveDeferred).isPresent();
  }

  /** The release that added {@link Extension#joins} is the first to read waiting JavaBeans. */
  boolean readsBeans() {
    return joinsOf(0).isPresent();
  }

  /** See {@link Extension#joins}. */
  Optional<Integer> joinsOf(int subtopology) {
    return extension.flatMap(added -> added.joins().stream().skip(subtopology).findFirst());
  }

  /** Leaves a member of release 0.2.0 without subtopologies, so that it gets no task. */
  Subscription withAllChangelogs() {
    return new Subscription(
        version,
        startedAtMs,
        parallelism,
        standbys,
        extension.map(Extension::subtopologies).orElse(List.of()),
        copies,
        promised,
        extension);
  }

  byte[] encode() {
    return UserData.write(
        out -> {
          out.writeLong(version).writeLong(startedAtMs).writeInt(parallelism).writeInt(standbys);
          writeList(out, subtopologies, shape -> shape.write(out));
          writeList(
              out,
              copies,
              copy -> {
                copy.task().write(out);
                out.writeLong(copy.offsets()).writeBoolean(copy.hasCaughtUp());
              });
          writeList(out, promised, task -> task.write(out));
          extension.ifPresent(
              added -> {
                out.writeBoolean(added.mayHaveDeferred());
                writeList(out, added.subtopologies(), shape -> shape.write(out));
                writeList(out, added.joins(), out::writeInt);
              });
        });
  }

  /**
   * @throws WireException when the data is none
   */
  static Subscription decode(byte[] data) {
    WireReader in = UserData.reader(data, "The subscription");
    return new Subscription(
        in.int64("version"),
        in.int64("startedAtMs"),
        Math.max(1, in.int32("parallelism")),
        Math.max(0, in.int32("standbys")),
        shapes(in),
        readList(
            in,
            "copies",
            () ->
                new Copy(
                    TaskNumber.read(in), Math.max(0, in.int64("offsets")), in.bool("hasCaughtUp"))),
        readList(in, "promised", () -> TaskNumber.read(in)),
        in.hasRemaining() ? Optional.of(extension(in)) : Optional.empty());
  }

  private static Extension extension(WireReader in) {
    return new Extension(
        in.bool("mayHaveDeferred"),
        shapes(in),
        in.hasRemaining() ? readList(in, "joins", () -> in.int32("joins")) : List.of());
  }

  private static List<Shape> shapes(WireReader in) {
    return readList(in, "subtopologies", () -> Shape.read(in));
  }

  private static SortedSet<String> topics(WireReader in, String name) {
    return new TreeSet<>(readList(in, name, () -> in.string(false, false, name)));
  }
}
